#include "models/mechanisms/min_replicas.hpp"

namespace nines {
namespace {

class MinReplicas final : public Reaction {
 public:
  explicit MinReplicas(MinReplicasPlan plan) : plan_(std::move(plan)) {}

  void wake(Context& context, Wake why) const override {
    for (const MinReplicasPlan::Member& member : plan_.members) {
      if (context.value(member.has_enough_replicas)) {
        context.cancel(member.max_lag_timer);
        context.set(member.accepts_writes, 1);
      } else if (why.is(member.max_lag_timer)) {
        context.set(member.accepts_writes, 0);
      } else if (context.cell(member.accepts_writes) != 0 &&
                 !context.is_pending(member.max_lag_timer)) {
        context.start(member.max_lag_timer, plan_.max_lag);
      }
    }
  }

  void declare_randomness(RandomSources& sources) const override {
    sources.add_duration("maximum lag", plan_.max_lag);
  }

 private:
  MinReplicasPlan plan_;
};

}  // namespace

std::unique_ptr<const Reaction> make_min_replicas(MinReplicasPlan plan) {
  return std::make_unique<MinReplicas>(std::move(plan));
}

}  // namespace nines
