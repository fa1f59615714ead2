// Loads a shared library on first use. Linking to a library that few commands need would slow the
// start of every command.
#pragma once

#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include <dlfcn.h>

namespace nines::platform {

/// A shared library that stays loaded until the process ends.
class SharedLibrary {
 public:
  /// The address of a function or variable. It converts to any pointer type, unchecked.
  struct Symbol {
    void* address = nullptr;
    template <class T>
    operator T*() const {
      return reinterpret_cast<T*>(address);
    }
  };

  /// Loads the first of `files` that it can. Looks for each base name where the dynamic linker
  /// would, and then at the file itself. Throws std::runtime_error with `product`, the first cause
  /// and `remedy` if none can be loaded.
  SharedLibrary(const std::vector<std::string>& files, std::string product, std::string remedy)
      : product_(std::move(product)), remedy_(std::move(remedy)) {
    constexpr int kFlags = RTLD_LAZY | RTLD_GLOBAL;  // plug-ins use the library's symbols
    std::string cause;
    for (const std::string& file : files) {
      if (dlopen(file.substr(file.rfind('/') + 1).c_str(), kFlags) != nullptr) return;
      if (cause.empty()) cause = dlerror();
      if (dlopen(file.c_str(), kFlags) != nullptr) return;
    }
    throw_load_error(cause);
  }

  static bool has_symbol(const char* name) { return dlsym(RTLD_DEFAULT, name) != nullptr; }

  /// Returns a symbol of the library or of its dependencies, or throws as the constructor does. As
  /// with linking, LD_PRELOAD can replace the symbol, which MPI profilers rely on.
  Symbol find(const char* name) const {
    void* const address = dlsym(RTLD_DEFAULT, name);
    if (address == nullptr) throw_load_error(std::string("its library has no symbol ") + name);
    return {address};
  }

 private:
  [[noreturn]] void throw_load_error(const std::string& cause) const {
    throw std::runtime_error("cannot load " + product_ + ": " + cause + "\nhint: " + remedy_);
  }

  std::string product_;
  std::string remedy_;
};

}  // namespace nines::platform
