/** Internal actions that every domain has, whether or not it consumes or runs jobs, so that `ops` can ask them all. */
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
    const owner = {
      db: database(service),
      service,
      expires: registry.contract(service)?.processing?.expires ?? {},
      outboxDays: settings.retention.outboxDays,
    };
    return readRetention(owner, params, clock());
  }),
};
