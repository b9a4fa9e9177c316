const names = (goals: readonly string[]) =>
  goals.map((goal) => `com.linkedin.kafka.cruisecontrol.analyzer.goals.${goal}Goal`).join(",");

// Strimzi's `RackAware` fails where a partition has more replicas than there are zones, and then nothing is moved at all. This goal
// spreads replicas over zones just as far as possible.
const hard = ["RackAwareDistribution", "ReplicaCapacity", "DiskCapacity", "CpuCapacity"];

/** What Cruise Control strives for: Strimzi's defaults for pools without declared network capacities, but for one goal. */
export const goals = {
  "hard.goals": names(hard),
  "default.goals": names([
    "RackAwareDistribution",
    "MinTopicLeadersPerBroker",
    "ReplicaCapacity",
    "DiskCapacity",
    "CpuCapacity",
    "ReplicaDistribution",
    "DiskUsageDistribution",
    "CpuUsageDistribution",
    "TopicReplicaDistribution",
    "LeaderReplicaDistribution",
  ]),
  "anomaly.detection.goals": names([
    "RackAwareDistribution",
    "MinTopicLeadersPerBroker",
    "ReplicaCapacity",
    "DiskCapacity",
  ]),
};
