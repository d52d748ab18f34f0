/** Selects the traces to keep, by the standard values of OTEL_TRACES_SAMPLER. */
import {
  AlwaysOffSampler,
  AlwaysOnSampler,
  ParentBasedSampler,
  type Sampler,
  TraceIdRatioBasedSampler,
} from "@opentelemetry/sdk-trace";
import type { Env } from "#shared/settings/env";

/** @param ratio of new traces to keep, 0 to 1 */
export function samplerOf(name: Env["OTEL_TRACES_SAMPLER"], ratio: number): Sampler {
  const own = {
    always_on: () => new AlwaysOnSampler(),
    always_off: () => new AlwaysOffSampler(),
    traceidratio: () => new TraceIdRatioBasedSampler(ratio),
  };
  switch (name) {
    case "always_on":
    case "always_off":
    case "traceidratio":
      return own[name]();
    case "parentbased_always_on":
      return new ParentBasedSampler({ root: own.always_on() });
    case "parentbased_always_off":
      return new ParentBasedSampler({ root: own.always_off() });
    case "parentbased_traceidratio":
      return new ParentBasedSampler({ root: own.traceidratio() });
  }
}
