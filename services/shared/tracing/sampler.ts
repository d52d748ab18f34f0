/** Decides which traces are kept, according to the standard values of the setting OTEL_TRACES_SAMPLER. */
import {
  AlwaysOffSampler,
  AlwaysOnSampler,
  ParentBasedSampler,
  type Sampler,
  TraceIdRatioBasedSampler,
} from "@opentelemetry/sdk-trace";
import type { Env } from "#shared/settings/env";

/**
 * Creates the OpenTelemetry sampler with this name.
 * @param ratio the fraction of new traces that the `traceidratio` samplers keep, from 0 to 1
 */
export function createSampler(name: Env["OTEL_TRACES_SAMPLER"], ratio: number): Sampler {
  const rootSamplers = {
    always_on: () => new AlwaysOnSampler(),
    always_off: () => new AlwaysOffSampler(),
    traceidratio: () => new TraceIdRatioBasedSampler(ratio),
  };
  switch (name) {
    case "always_on":
    case "always_off":
    case "traceidratio":
      return rootSamplers[name]();
    case "parentbased_always_on":
      return new ParentBasedSampler({ root: rootSamplers.always_on() });
    case "parentbased_always_off":
      return new ParentBasedSampler({ root: rootSamplers.always_off() });
    case "parentbased_traceidratio":
      return new ParentBasedSampler({ root: rootSamplers.traceidratio() });
  }
}
