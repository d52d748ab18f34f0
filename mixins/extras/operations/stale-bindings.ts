import type { Backbone } from "../../backbone.ts";
import { findStaleTopology, readBindings } from "../../base/amqp/bindings.ts";
import { type BindingSpec, buildTopology } from "../../base/amqp/topology.ts";

/**
 * Returns the RabbitMQ bindings that no service needs any more, and deletes them if `remove` is true. A service that is
 * down still needs the bindings of its last release. Queues that don't belong to a known service are left alone.
 */
export async function findStaleBindings(
  backbone: Backbone,
  remove: boolean,
): Promise<readonly BindingSpec[]> {
  const { record, settings } = backbone;
  const existingBindings = await readBindings(backbone.management(), settings.exchange);
  if (!existingBindings) return [];
  await record.refresh();
  const contracts = [...backbone.services(), ...record.subscribers];
  const expectedTopology = buildTopology({ contracts }, settings.ordered, settings);
  const { bindings } = findStaleTopology(
    { queues: [], bindings: existingBindings.bindings },
    expectedTopology,
  );
  if (remove) for (const binding of bindings) await existingBindings.remove(binding);
  return bindings;
}
