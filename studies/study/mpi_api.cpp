#include "studies/study/mpi_api.hpp"

#include <cstdlib>
#include <stdexcept>
#include <string>
#include <vector>

#include "nines_libraries.hpp"

namespace nines {
namespace {

/// Returns the libraries to try, in order. An mpirun works only with the library of its own family.
std::vector<std::string> mpi_library_candidates() {
  const std::string open_mpi = "libmpi.so.40";
  const std::string mpich = "libmpi.so.12";
  const std::string debian_mpich = "libmpich.so.12";
  const auto is_set = [](const char* variable) { return std::getenv(variable) != nullptr; };
  std::vector<std::string> files;
  if (is_set("OMPI_COMM_WORLD_SIZE")) {
    files = {open_mpi, kMpiLibraryPath};
  } else if (is_set("MPI_LOCALNRANKS")) {  // set by Hydra, the mpirun of MPICH
    files = {mpich, debian_mpich, kMpiLibraryPath};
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
  if (SharedLibrary::has_symbol("ompi_mpi_comm_world")) {
    world = reinterpret_cast<Handle>(library.find("ompi_mpi_comm_world").address);
    byte_type = reinterpret_cast<Handle>(library.find("ompi_mpi_byte").address);
    any_source = -1;
    source_field = 0;
  } else if (SharedLibrary::has_symbol("MPIR_Dup_fn")) {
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
