import type { Filter } from "mongodb";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { type BulkDoc, OPERATIONS } from "../bulk/repository.ts";
import { bulkView } from "../bulk/views.ts";

export const listBulk = implement(
  "ops.listBulk",
  ({ params: { verb, status, ...page }, store }) => {
    const filter: Filter<BulkDoc> = { ...(verb && { verb }), ...(status && { status }) };
    return findPage(store.db.collection<BulkDoc>(OPERATIONS), filter, page, bulkView);
  },
);
