/**
 * Defines the metrics about the process and its machine. The metrics endpoint has no authentication, so nothing that
 * identifies the machine is included: no host name, user, network address or command line.
 */
import os from "node:os";
import { getHeapSpaceStatistics, getHeapStatistics } from "node:v8";
import { gauge, info, type MetricFamily } from "./family.ts";

const MEMORY_FIELDS = {
  heap_size_total: "heapTotal",
  heap_size_used: "heapUsed",
  rss: "rss",
  external: "external",
} as const;
const HEAP_SPACE_FIELDS = {
  total: "space_size",
  used: "space_used_size",
  available: "space_available_size",
  physical: "physical_space_size",
} as const;
const HEAP_FIELDS = {
  heap_size_total: "total_heap_size",
  executable_size_total: "total_heap_size_executable",
  physical_size_total: "total_physical_size",
  available_size_total: "total_available_size",
  used_heap_size: "used_heap_size",
  heap_size_limit: "heap_size_limit",
  mallocated_memory: "malloced_memory",
  peak_mallocated_memory: "peak_malloced_memory",
  zap_garbage: "does_zap_garbage",
} as const;

export const processFamilies = (): MetricFamily[] => [
  info("process_pid", "Id of the process.", () => process.pid),
  info("process_ppid", "Id of its parent.", () => process.ppid),
  info("process_versions_node", "Version of Node.js.", () => process.versions.node),
  gauge("process_uptime", "Seconds since the start.", () => process.uptime()),
  gauge(
    "process_internal_active_handles",
    "Resources that keep the process alive.",
    () => process.getActiveResourcesInfo().length,
  ),
  ...Object.entries(MEMORY_FIELDS).map(([name, field]) =>
    gauge(
      `process_memory_${name}`,
      `${field} of process.memoryUsage().`,
      () => process.memoryUsage()[field],
    ),
  ),
  ...Object.entries(HEAP_SPACE_FIELDS).map(([name, field]) => ({
    name: `process_memory_heap_space_size_${name}`,
    help: `${field} of each of V8's heap spaces.`,
    read: () =>
      getHeapSpaceStatistics().map((space) => ({
        labels: { space: space.space_name },
        value: space[field],
      })),
  })),
  ...Object.entries(HEAP_FIELDS).map(([name, field]) =>
    gauge(
      `process_memory_heap_stat_${name}`,
      `${field} of V8's heap statistics.`,
      () => getHeapStatistics()[field],
    ),
  ),
];

export function osFamilies(): MetricFamily[] {
  const cpus = cacheForOneSecond(os.cpus);
  const sumCpuTime = (mode: keyof os.CpuInfo["times"]): number =>
    cpus().reduce((sum, { times }) => sum + times[mode], 0);
  const perCpu = (
    name: string,
    help: string,
    getValue: (cpu: os.CpuInfo) => number,
  ): MetricFamily => ({
    name,
    help,
    read: () => cpus().map((cpu, index) => ({ labels: { index }, value: getValue(cpu) })),
  });
  let previous = { busy: 0, idle: 0, percent: 0 };
  const utilization = (): number => {
    const [busy, idle] = [
      sumCpuTime("user") + sumCpuTime("nice") + sumCpuTime("sys") + sumCpuTime("irq"),
      sumCpuTime("idle"),
    ];
    const elapsed = busy + idle - previous.busy - previous.idle;
    if (elapsed > 0)
      previous = { busy, idle, percent: (100 * (busy - previous.busy)) / elapsed };
    return previous.percent;
  };
  return [
    gauge("os_memory_free", "Free bytes.", os.freemem),
    gauge("os_memory_used", "Used bytes.", () => os.totalmem() - os.freemem()),
    gauge("os_memory_total", "All bytes.", os.totalmem),
    gauge("os_uptime", "Seconds since the boot.", os.uptime),
    info("os_type", "Operating system.", os.type),
    info("os_release", "Its release.", os.release),
    info("os_arch", "Architecture.", os.arch),
    info("os_platform", "Platform.", os.platform),
    ...[1, 5, 15].map((minutes, index) =>
      gauge(
        `os_cpu_load_${minutes}`,
        `Load average of ${minutes} min.`,
        () => os.loadavg()[index] ?? 0,
      ),
    ),
    gauge(
      "os_cpu_utilization",
      "Percent of the processors' time in use since the previous read.",
      utilization,
    ),
    gauge("os_cpu_total", "Processors.", () => cpus().length),
    gauge("os_cpu_user", "Milliseconds in user mode.", () => sumCpuTime("user")),
    gauge("os_cpu_system", "Milliseconds in system mode.", () => sumCpuTime("sys")),
    {
      name: "os_cpu_info_model",
      help: "Model of each processor.",
      read: () =>
        cpus().map(({ model }, index) => ({ labels: { index, value: model }, value: 1 })),
    },
    perCpu("os_cpu_info_speed", "MHz of each processor.", ({ speed }) => speed),
    perCpu(
      "os_cpu_info_times_user",
      "Milliseconds of each in user mode.",
      ({ times }) => times.user,
    ),
    perCpu(
      "os_cpu_info_times_sys",
      "Milliseconds of each in system mode.",
      ({ times }) => times.sys,
    ),
  ];
}

/**
 * Caches the result of `read` for one second, so that one call serves a whole scrape. This matters for `os.cpus`, which
 * reads a file for every processor.
 */
function cacheForOneSecond<T>(read: () => T): () => T {
  let cached: { value: T; expiresAt: number } | undefined;
  return () => {
    if (!cached || performance.now() > cached.expiresAt)
      cached = { value: read(), expiresAt: performance.now() + 1_000 };
    return cached.value;
  };
}
