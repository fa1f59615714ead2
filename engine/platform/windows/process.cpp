#include "engine/platform/process.hpp"

#include <array>
#include <cstdio>
#include <cstdlib>

#include "engine/platform/windows/handle.hpp"

namespace nines::platform {
namespace {

using TemporaryFile = std::unique_ptr<std::FILE, decltype(&std::fclose)>;

HANDLE inheritable_handle(const TemporaryFile& file) {
  auto* const handle = handle_of(file.get());
  SetHandleInformation(handle, HANDLE_FLAG_INHERIT, HANDLE_FLAG_INHERIT);
  return handle;
}

}  // namespace

int process_id() { return static_cast<int>(GetCurrentProcessId()); }

std::filesystem::path path_of_this_program() {
  std::wstring path(UNICODE_STRING_MAX_CHARS, L'\0');
  path.resize(GetModuleFileNameW(nullptr, path.data(), UNICODE_STRING_MAX_CHARS));
  return path;
}

std::filesystem::path path_of_this_binary() { return path_of_this_program(); }  // there is no DLL

// The linker writes the id as the GUID of a CodeView record (Microsoft, "PE Format", ".debug").
std::span<const unsigned char> linker_build_id() {
  const auto* const image = reinterpret_cast<const unsigned char*>(GetModuleHandleW(nullptr));
  const auto* const headers = reinterpret_cast<const IMAGE_NT_HEADERS*>(
      image + reinterpret_cast<const IMAGE_DOS_HEADER*>(image)->e_lfanew);
  const auto& directory = headers->OptionalHeader.DataDirectory[IMAGE_DIRECTORY_ENTRY_DEBUG];
  if (directory.Size == 0) return {};
  const auto* const entry =
      reinterpret_cast<const IMAGE_DEBUG_DIRECTORY*>(image + directory.VirtualAddress);
  return {image + entry->AddressOfRawData + sizeof(DWORD), sizeof(GUID)};  // after the signature
}

std::optional<std::string> find_program_on_path(const std::string& name) {
  const char* const folders = std::getenv("PATH");
  std::array<char, 4 * MAX_PATH> path{};
  if (folders == nullptr ||
      SearchPathA(folders, name.c_str(), ".exe", path.size(), path.data(), nullptr) == 0)
    return std::nullopt;
  return path.data();
}

std::optional<std::string> read_program_output(const std::string& program,
                                               const std::string& argument,
                                               std::string_view input) {
  // Unlike a pipe, a file never fills up, so neither process waits for the other.
  const TemporaryFile input_file(std::tmpfile(), std::fclose);
  const TemporaryFile output_file(std::tmpfile(), std::fclose);
  if (!input_file || !output_file ||
      std::fwrite(input.data(), 1, input.size(), input_file.get()) != input.size() ||
      std::fseek(input_file.get(), 0, SEEK_SET) != 0)
    return std::nullopt;
  STARTUPINFOA startup{};
  startup.cb = sizeof startup;
  startup.dwFlags = STARTF_USESTDHANDLES;
  startup.hStdInput = inheritable_handle(input_file);
  startup.hStdOutput = inheritable_handle(output_file);
  startup.hStdError = GetStdHandle(STD_ERROR_HANDLE);
  std::string command_line = '"' + program + "\" " + argument;
  PROCESS_INFORMATION child{};
  if (!CreateProcessA(program.c_str(), command_line.data(), nullptr, nullptr, TRUE, 0, nullptr,
                      nullptr, &startup, &child))
    return std::nullopt;
  const Handle process(child.hProcess, CloseHandle);
  const Handle thread(child.hThread, CloseHandle);
  WaitForSingleObject(process.get(), INFINITE);
  DWORD exit_code = 0;
  if (!GetExitCodeProcess(process.get(), &exit_code) || exit_code != 0) return std::nullopt;
  std::string output(GetFileSize(startup.hStdOutput, nullptr), '\0');
  if (std::fseek(output_file.get(), 0, SEEK_SET) != 0) return std::nullopt;
  output.resize(std::fread(output.data(), 1, output.size(), output_file.get()));
  return output;
}

}  // namespace nines::platform
