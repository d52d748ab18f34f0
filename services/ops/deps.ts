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
      /**
       * Returns a function that calls actions as the operator who started the bulk operation, so that the audit log
       * names that operator.
       */
      callAsInitiator: (operation: BulkDoc) => Call;
      clock: Clock;
      health: () => Promise<Health>;
      isProduction: boolean;
      /** Lists the nodes of the cluster, including those that have left it recently. */
      nodes: () => Promise<NodeView[]>;
      teams: Teams;
    };
  }
}

export const createInitiatorCall =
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
