import type { ServiceBroker } from "moleculer";
import type { Call } from "#backbone";
import type { Clock } from "#backbone/basics";
import type { BulkDoc, Health } from "#backbone/operations";
import { createCall } from "#backbone/support";
import type { NodeView } from "./nodes.ts";
import type { Teams } from "./teams/teams.ts";

declare module "#shared/contract" {
  interface ServiceDeps {
    ops: {
      /** Calls with the identity of the operation's initiator, who appears in the audit. */
      callFor: (operation: BulkDoc) => Call;
      clock: Clock;
      health: () => Promise<Health>;
      isProduction: boolean;
      /** Includes nodes that have left recently. */
      nodes: () => Promise<NodeView[]>;
      teams: Teams;
    };
  }
}

export const callForStarter =
  (broker: ServiceBroker) =>
  ({ _id, startedBy }: BulkDoc): Call => {
    const roles = [{ role: "admin", buildingId: null }];
    const meta = {
      actor: { userId: startedBy, sessionId: `bulk:${_id}`, roles, memberships: [] },
      correlationId: _id,
    };
    const call = (action: string, params: object) =>
      broker.call(action, params, { meta });
    return createCall({ call } as never);
  };
