/**
 * The process and its machine. The page has no authentication, so it does not tell who the machine is: no host name,
 * user, network address or command line.
 */
import os from "node:os";
import { getHeapSpaceStatistics, getHeapStatistics } from "node:v8";
import { type Family, gauge, info } from "./family.ts";

const MEMORY = {
  heap_size_total: "heapTotal",
  heap_size_used: "heapUsed",
  rss: "rss",
  external: "external",
} as const;
const SPACES = {
  total: "space_size",
  used: "space_used_size",
  available: "space_available_size",
  physical: "physical_space_size",
} as const;
const HEAP = {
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

export const processFamilies = (): Family[] => [
  info("process_pid", "Id of the process.", () => process.pid),
  info("process_ppid", "Id of its parent.", () => process.ppid),
  info("process_versions_node", "Version of Node.js.", () => process.versions.node),
  gauge("process_uptime", "Seconds since the start.", () => process.uptime()),
  gauge(
    "process_internal_active_handles",
    "Resources that keep the process alive.",
    () => process.getActiveResourcesInfo().length,
  ),
  ...Object.entries(MEMORY).map(([name, field]) =>
    gauge(
      `process_memory_${name}`,
      `${field} of process.memoryUsage().`,
      () => process.memoryUsage()[field],
    ),
  ),
  ...Object.entries(SPACES).map(([name, field]) => ({
    name: `process_memory_heap_space_size_${name}`,
    help: `${field} of each of V8's heap spaces.`,
    read: () =>
      getHeapSpaceStatistics().map((one) => ({
        labels: { space: one.space_name },
        value: one[field],
      })),
  })),
  ...Object.entries(HEAP).map(([name, field]) =>
    gauge(
      `process_memory_heap_stat_${name}`,
      `${field} of V8's heap statistics.`,
      () => getHeapStatistics()[field],
    ),
  ),
];

export function osFamilies(): Family[] {
  const cpus = briefly(os.cpus);
  const spent = (mode: keyof os.CpuInfo["times"]): number =>
    cpus().reduce((sum, { times }) => sum + times[mode], 0);
  const perCpu = (
    name: string,
    help: string,
    of: (cpu: os.CpuInfo) => number,
  ): Family => ({
    name,
    help,
    read: () => cpus().map((cpu, index) => ({ labels: { index }, value: of(cpu) })),
  });
  let last = { busy: 0, idle: 0, percent: 0 };
  const utilization = (): number => {
    const [busy, idle] = [
      spent("user") + spent("nice") + spent("sys") + spent("irq"),
      spent("idle"),
    ];
    const passed = busy + idle - last.busy - last.idle;
    if (passed > 0) last = { busy, idle, percent: (100 * (busy - last.busy)) / passed };
    return last.percent;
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
    ...[1, 5, 15].map((minutes, at) =>
      gauge(
        `os_cpu_load_${minutes}`,
        `Load average of ${minutes} min.`,
        () => os.loadavg()[at] ?? 0,
      ),
    ),
    gauge(
      "os_cpu_utilization",
      "Percent of the processors' time in use since the previous read.",
      utilization,
    ),
    gauge("os_cpu_total", "Processors.", () => cpus().length),
    gauge("os_cpu_user", "Milliseconds in user mode.", () => spent("user")),
    gauge("os_cpu_system", "Milliseconds in system mode.", () => spent("sys")),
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

/** One reading serves a whole page, because `os.cpus` reads a file for every processor. */
function briefly<T>(read: () => T): () => T {
  let kept: { value: T; until: number } | undefined;
  return () => {
    if (!kept || performance.now() > kept.until)
      kept = { value: read(), until: performance.now() + 1_000 };
    return kept.value;
  };
}
