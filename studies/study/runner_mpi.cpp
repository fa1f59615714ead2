// The MPI runner, and the only file that calls MPI. Rank 0 schedules blocks and owns the store.
#include <chrono>
#include <cstdlib>
#include <exception>
#include <stdexcept>
#include <string_view>
#include <thread>

#include <fmt/format.h>

#include "engine/base/bytes.hpp"
#include "studies/study/mpi_api.hpp"
#include "studies/study/runner.hpp"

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
bool MpiSession::run_coordinator(RunBlockScheduler&, const std::atomic<bool>&) const {
  return false;
}
void MpiSession::run_worker(DesignCache&, const std::atomic<bool>&) const {}
void MpiSession::abort(int exit_code) const { std::exit(exit_code); }

#else

namespace {

const MpiApi& mpi_api() {
  static const MpiApi api;
  return api;
}

enum MessageTag : int { kReportTag = 1, kAssignmentTag = 2 };

/// Polls for a message. A blocking receive would spin, and there may be more ranks than cores.
bool probe_message(int source_rank, int tag, MpiApi::Status& status) {
  int has_message = 0;
  mpi_api().probe(source_rank, tag, mpi_api().world, &has_message, &status);
  return has_message != 0;
}

std::string receive_message(MpiApi::Status status) {
  int size = 0;
  mpi_api().get_count(&status, mpi_api().byte_type, &size);
  std::string bytes(static_cast<std::size_t>(size), '\0');
  mpi_api().receive(bytes.data(), size, mpi_api().byte_type, mpi_api().source_of(status),
                    mpi_api().tag_of(status), mpi_api().world, &status);
  return bytes;
}

void send_message(const std::string& bytes, int destination_rank, int tag) {
  mpi_api().send(bytes.data(), static_cast<int>(bytes.size()), mpi_api().byte_type,
                 destination_rank, tag, mpi_api().world);
}

/// A worker's message to rank 0: the results of its last assignment, and a request for the next.
struct WorkerReport {
  std::vector<SerializedBlockResult> blocks;
  std::uint32_t requested_block_count = 1;
  bool was_interrupted = false;
};

std::string serialize_report(const WorkerReport& report) {
  const std::vector<SerializedBlockResult>& blocks = report.blocks;
  ByteWriter bytes;
  bytes.write_varint(report.requested_block_count);
  bytes.write_varint(report.was_interrupted ? 1 : 0);
  bytes.write_varint(blocks.size());
  for (const SerializedBlockResult& block : blocks) {
    for (const std::uint32_t field : {block.design_index, block.block_index, block.runs})
      bytes.write_varint(field);
    bytes.write_varint(block.serialized_summary.size());
    bytes.write_varint(block.new_response_time_distributions.size());
  }
  std::string out = bytes.take_bytes();
  for (const SerializedBlockResult& block : blocks)
    out += block.serialized_summary + block.new_response_time_distributions;
  return out;
}

WorkerReport deserialize_report(const std::string& text) {
  ByteReader bytes(text);
  WorkerReport report;
  report.requested_block_count = static_cast<std::uint32_t>(bytes.read_varint());
  report.was_interrupted = bytes.read_varint() != 0;
  std::vector<SerializedBlockResult>& blocks = report.blocks;
  blocks.resize(bytes.read_item_count());
  std::vector<std::pair<std::size_t, std::size_t> > sizes;
  std::size_t payload_size = 0;
  for (SerializedBlockResult& block : blocks) {
    for (std::uint32_t* field : {&block.design_index, &block.block_index, &block.runs}) {
      *field = static_cast<std::uint32_t>(bytes.read_varint());
    }
    const std::size_t summary_size = bytes.read_item_count();
    sizes.emplace_back(summary_size, bytes.read_item_count());
    payload_size += sizes.back().first + sizes.back().second;
  }
  if (payload_size > text.size()) ByteReader::throw_corrupt();
  std::size_t offset = text.size() - payload_size;
  for (std::size_t i = 0; i < blocks.size(); ++i) {
    blocks[i].serialized_summary = text.substr(offset, sizes[i].first);
    blocks[i].new_response_time_distributions =
        text.substr(offset + sizes[i].first, sizes[i].second);
    offset += sizes[i].first + sizes[i].second;
  }
  return report;
}

}  // namespace

bool has_mpi_support() { return true; }

MpiSession::MpiSession() {
  int provided = 0;  // a lone rank may use threads, but only this thread calls MPI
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

bool MpiSession::run_coordinator(RunBlockScheduler& scheduler,
                                 const std::atomic<bool>& interrupted) const {
  std::vector<std::pair<int, std::uint32_t> > idle_workers;  // (rank, requested batch size)
  int active_workers = size_ - 1;                            // ranks not yet told to stop
  bool stopped = false;  // an interrupt on any rank stops all ranks
  const auto try_assign = [&](int rank, std::uint32_t max_blocks) {
    const std::optional<BlockAssignment> next =
        stopped ? std::nullopt : scheduler.next_assignment(max_blocks);
    const bool should_stop = stopped || (!next && scheduler.is_done());
    if (!next && !should_stop) return false;
    ByteWriter bytes;
    if (next) {
      for (const std::uint32_t field : {next->design_index, next->first_block, next->block_count}) {
        bytes.write_varint(field);
      }
    }
    send_message(bytes.take_bytes(), rank, kAssignmentTag);
    active_workers -= should_stop ? 1 : 0;
    return true;
  };
  while (active_workers > 0) {
    stopped = stopped || interrupted.load();
    std::erase_if(idle_workers,
                  [&](const auto& request) { return try_assign(request.first, request.second); });
    MpiApi::Status status;
    if (!probe_message(mpi_api().any_source, kReportTag, status)) {
      std::this_thread::sleep_for(std::chrono::microseconds(200));
      continue;
    }
    WorkerReport report = deserialize_report(receive_message(status));
    stopped = stopped || report.was_interrupted;
    scheduler.accept_simulated_blocks(std::move(report.blocks));
    idle_workers.emplace_back(mpi_api().source_of(status), report.requested_block_count);
  }
  return scheduler.is_done();
}

void MpiSession::run_worker(DesignCache& designs, const std::atomic<bool>& interrupted) const {
  StudyWorker worker(designs);
  BlockBatchSizer sizer;
  WorkerReport report;
  while (true) {
    report.requested_block_count = sizer.blocks_per_batch();
    report.was_interrupted = interrupted.load();
    send_message(serialize_report(report), 0, kReportTag);
    MpiApi::Status status;
    while (!probe_message(0, kAssignmentTag, status)) {
      std::this_thread::sleep_for(std::chrono::microseconds(200));
    }
    const std::string message = receive_message(status);
    if (message.empty()) return;
    ByteReader bytes(message);
    const auto design = static_cast<std::uint32_t>(bytes.read_varint());
    const auto first_block = static_cast<std::uint32_t>(bytes.read_varint());
    const auto block_count = static_cast<std::uint32_t>(bytes.read_varint());
    const auto start_time = std::chrono::steady_clock::now();
    report.blocks = worker.simulate_blocks(design, first_block, block_count, interrupted);
    const std::chrono::duration<double> elapsed = std::chrono::steady_clock::now() - start_time;
    sizer.record_batch_duration(block_count, elapsed.count());
  }
}

#endif

}  // namespace nines
