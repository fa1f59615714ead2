"""Adds Qt and fonts to an installed nines-gui, so that it runs on any Linux: bundle_gui.py ROOT

Run it with the toolchain's Python. The programs move to ROOT/libexec, and ROOT/bin gets launchers.
"""
import os
import shutil
import subprocess
import sys
from pathlib import Path

from third_party_licences import PREFIX, linked_packages, notice, packages_with

# Wayland desktops and WSL show an X11 program too. ibus is the input method for Korean.
PLUGINS = ["platforms/libqxcb.so", "platforms/libqoffscreen.so", "imageformats/libqgif.so",
           "imageformats/libqjpeg.so",
           "platforminputcontexts/libcomposeplatforminputcontextplugin.so",
           "platforminputcontexts/libibusplatforminputcontextplugin.so"]
FONTS = ["NotoSansCJKkr-VF.ttf", "DejaVuSans.ttf", "SourceCodePro-Regular.ttf",
         "SourceCodePro-Bold.ttf"]

QT_CONF = """[Paths]
Prefix = ../lib/nines
Plugins = plugins
Translations = translations
"""

FONTS_CONF = """<?xml version="1.0"?>
<fontconfig>
  <dir prefix="relative">.</dir>
  <dir>/usr/share/fonts</dir>
  <dir prefix="xdg">fonts</dir>
  <cachedir prefix="xdg">nines/fontconfig</cachedir>
  <alias><family>monospace</family><prefer><family>Source Code Pro</family></prefer></alias>
  <match><edit name="family" mode="append_last"><string>Noto Sans CJK KR</string></edit></match>
</fontconfig>
"""

# The libraries would look for these files in the toolchain's folder.
LAUNCHER = """#!/bin/sh
root=$(dirname "$(dirname "$(readlink -f "$0")")")
export FONTCONFIG_FILE="$root/lib/nines/fonts/fonts.conf"
export XKB_CONFIG_ROOT="${XKB_CONFIG_ROOT:-$root/lib/nines/xkb}"
export XLOCALEDIR="${XLOCALEDIR:-$root/lib/nines/locale}"
export QT_NO_SYNTHESIZED_BOLD=1 # Qt would embolden the bold of a variable font again
case ${QT_QPA_PLATFORM:-} in wayland*) unset QT_QPA_PLATFORM ;; esac # only X11 is bundled
exec "$root/libexec/nines-gui" "$@"
"""


class Bundle:
    def __init__(self, root: Path) -> None:
        self.folder = root / "lib" / "nines"
        self.originals: set[Path] = set()

    def copy(self, original: Path, name: str) -> Path:
        copy = self.folder / name
        copy.parent.mkdir(parents=True, exist_ok=True)
        if original.is_dir():
            shutil.copytree(original, copy)
            self.originals.update(path.resolve() for path in original.rglob("*"))
        else:
            shutil.copy(original, copy)
            self.originals.add(original.resolve())
        return copy

    def use_bundled_libraries(self, binary: Path) -> None:
        """Copies the toolchain's libraries that `binary` needs, and points it to the copies."""
        needed = subprocess.check_output([PREFIX / "bin/patchelf", "--print-needed", binary])
        for name in needed.decode().split():
            original = PREFIX / "lib" / name
            if original.exists() and original.resolve() not in self.originals:
                self.use_bundled_libraries(self.copy(original, name))
        relative = os.path.relpath(self.folder, binary.parent)
        subprocess.check_call([PREFIX / "bin/patchelf", "--force-rpath", "--set-rpath",
                               f"$ORIGIN/{relative}", binary])


def main() -> None:
    root = Path(sys.argv[1]).resolve()
    bundle = Bundle(root)
    (root / "libexec").mkdir()
    launcher = root / "bin/nines-gui"
    bundle.use_bundled_libraries(launcher.rename(root / "libexec/nines-gui"))
    launcher.write_text(LAUNCHER)
    launcher.chmod(0o755)
    (root / "libexec/qt.conf").write_text(QT_CONF)
    for name in PLUGINS:
        plugin = bundle.copy(PREFIX / "lib/qt6/plugins" / name, f"plugins/{name}")
        bundle.use_bundled_libraries(plugin)
    for name in FONTS:
        bundle.copy(PREFIX / "fonts" / name, f"fonts/{name}")
    (bundle.folder / "fonts/fonts.conf").write_text(FONTS_CONF)
    bundle.copy(PREFIX / "share/qt6/translations/qtbase_ko.qm", "translations/qtbase_ko.qm")
    for name in ("xkb", "locale"):
        bundle.copy(PREFIX / "share/X11" / name, name)
    packages = sorted({*linked_packages(), *packages_with(bundle.originals)})
    (root / "THIRD-PARTY-LICENSES").write_text(
        "This archive contains these libraries and fonts. nines-gui uses\n"
        "Qt Charts, and is therefore under the GPL 3, whose text is below.\n\n"
        + "\n".join(map(notice, packages)), encoding="utf-8")


if __name__ == "__main__":
    main()
