#include "studies/sweeps/mpi_api.hpp"

#include <cstdlib>
#include <filesystem>
#include <stdexcept>
#include <string>
#include <vector>

#include "engine/platform/linux/details.hpp"
#include "engine/platform/linux/shared_library.hpp"
#include "engine/platform/process.hpp"
#include "nines_libraries.hpp"

namespace nines {
namespace {

/// Returns the paths that `library` has if it is installed with the launcher, as conda does it
/// without telling the loader. The launcher, or its proxy on this node, is the parent process.
std::vector<std::string> paths_beside_launcher(const std::string& library) {
  namespace fs = std::filesystem;
  std::vector<std::string> paths;
  for (const fs::path& program :
       {platform::path_of_parent_program(),
        fs::path(platform::find_program_on_path("mpirun").value_or(""))}) {
    if (program.is_absolute()) paths.push_back(program.parent_path() / "../lib" / library);
  }
  return paths;
}

/// Returns the libraries to try, in order. An mpirun works only with the library of its own family.
std::vector<std::string> mpi_library_candidates() {
  const std::string open_mpi = "libmpi.so.40";
  const std::string mpich = "libmpi.so.12";
  const std::string debian_mpich = "libmpich.so.12";
  const auto is_set = [](const char* variable) { return std::getenv(variable) != nullptr; };
  std::vector<std::string> files;
  if (is_set("OMPI_COMM_WORLD_SIZE")) {
    files = paths_beside_launcher(open_mpi);
    files.insert(files.end(), {open_mpi, kMpiLibraryPath});
  } else if (is_set("MPI_LOCALNRANKS")) {  // set by Hydra, the mpirun of MPICH
    files = paths_beside_launcher(mpich);
    files.insert(files.end(), {mpich, debian_mpich, kMpiLibraryPath});
  } else if (is_set("PMIX_RANK")) {
    files = {kMpiLibraryPath, open_mpi, mpich, debian_mpich};
  } else {
    files = {kMpiLibraryPath, mpich, debian_mpich, open_mpi};
  }
  std::erase(files, "");
  return files;
}

}  // namespace

// The values are those of each family's mpi.h, which keeps them fixed across versions.
MpiApi::MpiApi()
    : library(mpi_library_candidates(), "MPI",
              "install Open MPI or MPICH, or add the folder of its library to LD_LIBRARY_PATH") {
  if (platform::SharedLibrary::has_symbol("ompi_mpi_comm_world")) {
    world = reinterpret_cast<Handle>(library.find("ompi_mpi_comm_world").address);
    byte_type = reinterpret_cast<Handle>(library.find("ompi_mpi_byte").address);
    any_source = -1;
    source_field = 0;
  } else if (platform::SharedLibrary::has_symbol("MPIR_Dup_fn")) {
    world = 0x44000000;
    byte_type = 0x4c00010d;
    any_source = -2;
    source_field = 2;
  } else {
    throw std::runtime_error(
        "this MPI is compatible with neither Open MPI nor MPICH\n"
        "hint: use one of those, or run a job array with --shard");
  }
}

}  // namespace nines
