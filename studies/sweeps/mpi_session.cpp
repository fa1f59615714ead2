#include "studies/sweeps/mpi_session.hpp"

#include <chrono>
#include <cstdlib>
#include <stdexcept>
#include <string_view>
#include <thread>

#include <fmt/format.h>

#ifdef NINES_WITH_MPI
#include "studies/sweeps/mpi_api.hpp"
#endif

namespace nines {

namespace {

/// Returns the number of ranks that mpirun or srun has exported, or null.
const char* rank_count_of_launcher() {
  const char* const of_open_mpi = std::getenv("OMPI_COMM_WORLD_SIZE");
  return of_open_mpi != nullptr ? of_open_mpi : std::getenv("PMI_SIZE");
}

}  // namespace

bool is_mpi_job() {
  // Initialising MPI just to ask would take 0.1 s, and fails where networking is not allowed.
  if (const char* const count = rank_count_of_launcher()) return std::string_view(count) != "1";
  // An interactive shell under srun also has a rank, but it is the only task.
  const char* const tasks = std::getenv("SLURM_STEP_NUM_TASKS");
  return std::getenv("PMIX_RANK") != nullptr &&
         (tasks == nullptr || std::string_view(tasks) != "1");
}

#ifndef NINES_WITH_MPI

bool has_mpi_support() { return false; }
MpiSession::MpiSession() = default;
MpiSession::~MpiSession() {}  // with "= default", clang-tidy asks to move it to the header
std::string MpiSession::broadcast(const std::string& message) const { return message; }
std::vector<std::uint64_t> MpiSession::all_gather(std::uint64_t value) const { return {value}; }
void MpiSession::send(int, const std::string&) const {}
std::optional<MpiSession::Received> MpiSession::poll() const { return std::nullopt; }
void MpiSession::abort(int exit_code) const { std::exit(exit_code); }

#else

namespace {

const MpiApi& mpi_api() {
  static const MpiApi api;
  return api;
}

constexpr int kMessageTag = 1;

}  // namespace

bool has_mpi_support() { return true; }

MpiSession::MpiSession() {
  int provided = 0;  // there are other threads, but only this one calls MPI
  mpi_api().init(nullptr, nullptr, MpiApi::kThreadFunneled, &provided);
  mpi_api().get_rank(mpi_api().world, &rank_);
  mpi_api().get_size(mpi_api().world, &size_);
  const char* const started = rank_count_of_launcher();
  if (started == nullptr || started == std::to_string(size_)) return;
  mpi_api().finalize();
  throw std::runtime_error(fmt::format(
      "the launcher started {} ranks, but the MPI library sees {}: it belongs to another MPI\n"
      "hint: add the folder of the launcher's own library to LD_LIBRARY_PATH",
      started, size_));
}

// NOLINTNEXTLINE(bugprone-exception-escape): the constructor has loaded the library
MpiSession::~MpiSession() { mpi_api().finalize(); }

void MpiSession::abort(int exit_code) const {
  mpi_api().abort(mpi_api().world, exit_code);
  std::_Exit(exit_code);
}

std::string MpiSession::broadcast(const std::string& message) const {
  std::string text = message;
  std::uint64_t size = text.size();
  mpi_api().broadcast(&size, sizeof(std::uint64_t), mpi_api().byte_type, 0, mpi_api().world);
  text.resize(size);
  mpi_api().broadcast(text.data(), static_cast<int>(size), mpi_api().byte_type, 0, mpi_api().world);
  return text;
}

std::vector<std::uint64_t> MpiSession::all_gather(std::uint64_t value) const {
  std::vector<std::uint64_t> values(static_cast<std::size_t>(size_));
  mpi_api().all_gather(&value, sizeof(std::uint64_t), mpi_api().byte_type, values.data(),
                       sizeof(std::uint64_t), mpi_api().byte_type, mpi_api().world);
  return values;
}

void MpiSession::send(int rank, const std::string& bytes) const {
  mpi_api().send(bytes.data(), static_cast<int>(bytes.size()), mpi_api().byte_type, rank,
                 kMessageTag, mpi_api().world);
}

std::optional<MpiSession::Received> MpiSession::poll() const {
  const MpiApi& api = mpi_api();
  MpiApi::Status status;
  int has_message = 0;
  api.probe(api.any_source, kMessageTag, api.world, &has_message, &status);
  if (has_message == 0) {
    std::this_thread::sleep_for(std::chrono::microseconds(200));
    return std::nullopt;
  }
  int size = 0;
  api.get_count(&status, api.byte_type, &size);
  Received received{api.source_of(status), std::string(static_cast<std::size_t>(size), '\0')};
  api.receive(received.bytes.data(), size, api.byte_type, received.rank, kMessageTag, api.world,
              &status);
  return received;
}

#endif

}  // namespace nines
