import { findStaleTopology, readBindings } from "../amqp/bindings.ts";
import { type BindingSpec, buildTopology } from "../amqp/topology.ts";
import type { Backbone } from "../backbone.ts";

/**
 * The bindings of the installation's queues that no running release wants. A service that is down keeps those of its
 * last release, and queues that the record does not know are left alone.
 */
export async function findStaleBindings(
  backbone: Backbone,
  remove: boolean,
): Promise<readonly BindingSpec[]> {
  const { record, settings } = backbone;
  const found = await readBindings(backbone.management(), settings.exchange);
  if (!found) return [];
  await record.refresh();
  const contracts = [...backbone.services(), ...record.subscribers];
  const wanted = buildTopology({ contracts }, settings.ordered, settings);
  const { bindings } = findStaleTopology(
    { queues: [], bindings: found.bindings },
    wanted,
  );
  if (remove) for (const binding of bindings) await found.remove(binding);
  return bindings;
}
