/** Checks that the outbox adapters satisfy moleculer-db's `DbAdapter` type and keep their precise result types. */
import type { DbAdapter } from "moleculer-db";
import type { Document } from "mongodb";
import { OutboxAdapter } from "#backbone/db";
import { MongooseOutboxAdapter } from "../../mixins/entries/mongoose.ts";

const adapter = new OutboxAdapter();
adapter satisfies DbAdapter;
new MongooseOutboxAdapter() satisfies DbAdapter;

(await adapter.clear()).toFixed();
// @ts-expect-error: it may be null
(await adapter.findById("1")).name;

class SoftDeleteAdapter extends OutboxAdapter {
  override findOne(query: Document): Promise<Document | null> {
    return super.findOne({ ...query, deletedAt: null });
  }
}
new SoftDeleteAdapter() satisfies OutboxAdapter;
