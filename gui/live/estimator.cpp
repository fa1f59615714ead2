#include "gui/live/estimator.hpp"

#include <algorithm>
#include <chrono>
#include <ranges>
#include <utility>

namespace nines::gui {
namespace {

constexpr auto kEstimatorTimeLimit = std::chrono::seconds(5);
/// More than the history, a comparison and the fixes can ask for together.
constexpr std::size_t kMaxStoredFigures = 64;

}  // namespace

Estimator::Estimator() {
  time_limit_.setSingleShot(true);
  time_limit_.setInterval(kEstimatorTimeLimit);
  connect(&time_limit_, &QTimer::timeout, this, [this] {
    is_out_of_time_ = true;
    if (has_own_figures_) job_.stop_with_partial_result();  // or else at its first figures
  });
  connect(&job_, &SimulationJob::result_updated, this, &Estimator::on_result);
  connect(&job_, &SimulationJob::failed, this, [this](const QString& message) {
    finish({running_, nullptr, DesignFigures::State::failed, message});
  });
}

void Estimator::request(Client client, std::vector<LazilyCompiledTopologyPtr> designs) {
  requests_[client] = std::move(designs);
  start_most_urgent();
}

DesignFiguresPtr Estimator::find(const LazilyCompiledTopologyPtr& design) const {
  const auto found = std::ranges::find_if(figures_, [&](const DesignFiguresPtr& figures) {
    return design && figures->topology->input_hash == design->input_hash;
  });
  return found == figures_.end() ? nullptr : *found;
}

void Estimator::start_most_urgent() {
  const auto is_in = [this](const LazilyCompiledTopologyPtr& design, DesignFigures::State state) {
    return find(design) ? find(design)->state == state : state == DesignFigures::State::provisional;
  };
  // Every design gets rough figures before any gets more time.
  std::vector<LazilyCompiledTopologyPtr> queue;
  for (const auto& design : requests_ | std::views::values | std::views::join) {
    if (is_in(design, DesignFigures::State::provisional)) queue.push_back(design);
  }
  const bool has_time_limit = !queue.empty();
  for (const auto& design : requests_[Client::comparison]) {
    if (is_in(design, DesignFigures::State::rough)) queue.push_back(design);
  }
  if (running_ && !queue.empty() && running_->input_hash == queue.front()->input_hash) return;

  job_.cancel();
  time_limit_.stop();
  is_out_of_time_ = has_own_figures_ = false;
  running_ = queue.empty() ? nullptr : queue.front();
  if (!running_) return;
  Campaign campaign = default_campaign_of_window(*running_);
  campaign.effort = Effort::standard;
  campaign.keeps_block_means = true;
  job_.start(running_, campaign);
  if (has_time_limit) time_limit_.start();
}

void Estimator::on_result(const std::shared_ptr<const CampaignResult>& result, bool is_final) {
  if (is_final) {
    return finish({running_, result,
                   is_out_of_time_ ? DesignFigures::State::rough : DesignFigures::State::complete});
  }
  const DesignFiguresPtr known = find(running_);
  if (result->outcome.summary.runs == 0 || (known && known->is_settled())) return;
  store({running_, result});
  has_own_figures_ = true;
  if (is_out_of_time_) job_.stop_with_partial_result();
  Q_EMIT changed();
}

void Estimator::finish(DesignFigures figures) {
  store(std::move(figures));
  running_ = nullptr;
  start_most_urgent();
  Q_EMIT changed();
}

void Estimator::store(DesignFigures figures) {
  std::erase(figures_, find(figures.topology));
  figures_.push_front(std::make_shared<const DesignFigures>(std::move(figures)));
  if (figures_.size() > kMaxStoredFigures) figures_.pop_back();
}

}  // namespace nines::gui
