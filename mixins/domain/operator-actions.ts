/** Internal actions that every domain has, whether or not it consumes or runs jobs, so that `ops` can ask them all. */
import { deadLetterActions } from "../dead-letters/actions.ts";
import { type Actions, checkedAction } from "../kit/checked-action.ts";
import { RetentionParams } from "../kit/retention.ts";
import { jobActions } from "../service/jobs-mixin.ts";
import { outboxActions } from "../service/operator-actions.ts";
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
