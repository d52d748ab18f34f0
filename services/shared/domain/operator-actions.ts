/**
 * The internal actions for operators, which deal with dead letters, the outbox, jobs and data retention. Every domain
 * gets all of them, even without consumers or jobs, so that the `ops` service can call any domain in the same way.
 */
import { deadLetterActions, jobActions, outboxActions } from "#backbone/operations";
import { type Actions, checkedAction } from "#backbone/support";
import { RetentionParams } from "#shared/operations/retention";
import { readRetention } from "./retention.ts";

export const operatorActions: Actions = {
  ...deadLetterActions,
  ...outboxActions,
  ...jobActions,
  retained: checkedAction(RetentionParams, ({ self, service, params }) => {
    const { registry, database, clock, settings } = self.broker.backbone;
    const scope = {
      db: database(service),
      service,
      expires: registry.contract(service)?.processing?.expires ?? {},
      outboxDays: settings.retention.outboxDays,
    };
    return readRetention(scope, params, clock());
  }),
};
