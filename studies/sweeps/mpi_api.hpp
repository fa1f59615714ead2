// The MPI functions that nines uses, loaded at run time. They are declared here, not by mpi.h, so
// that one program works with Open MPI and with the MPICH family (Intel MPI, MVAPICH, Cray MPICH).
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>

#include "engine/platform/linux/shared_library.hpp"

namespace nines {

struct MpiApi {
  /// A pointer in Open MPI and an int in MPICH. Both are passed in one machine word.
  using Handle = std::uintptr_t;
  /// Has room for the MPI_Status of either family.
  struct alignas(std::size_t) Status {
    std::array<int, 8> fields{};
  };
  static constexpr int kThreadFunneled = 1;

  /// Throws std::runtime_error if no MPI of either family can be loaded.
  MpiApi();
  int source_of(const Status& status) const { return status.fields[source_field]; }

  platform::SharedLibrary library;
  int (*init)(int*, char***, int, int*) = library.find("MPI_Init_thread");
  int (*finalize)() = library.find("MPI_Finalize");
  int (*abort)(Handle, int) = library.find("MPI_Abort");
  int (*get_rank)(Handle, int*) = library.find("MPI_Comm_rank");
  int (*get_size)(Handle, int*) = library.find("MPI_Comm_size");
  int (*send)(const void*, int, Handle, int, int, Handle) = library.find("MPI_Send");
  int (*probe)(int, int, Handle, int*, Status*) = library.find("MPI_Iprobe");
  int (*get_count)(const Status*, Handle, int*) = library.find("MPI_Get_count");
  int (*receive)(void*, int, Handle, int, int, Handle, Status*) = library.find("MPI_Recv");
  int (*broadcast)(void*, int, Handle, int, Handle) = library.find("MPI_Bcast");
  int (*all_gather)(const void*, int, Handle, void*, int, Handle,
                    Handle) = library.find("MPI_Allgather");
  Handle world = 0;
  Handle byte_type = 0;
  int any_source = 0;
  std::size_t source_field = 0;  ///< the position of MPI_SOURCE in a Status
};

}  // namespace nines
