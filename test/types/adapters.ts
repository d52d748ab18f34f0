/** The adapters fit where a typed project has moleculer-db's own, and keep their exact results. */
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

class Undeleted extends OutboxAdapter {
  override findOne(query: Document): Promise<Document | null> {
    return super.findOne({ ...query, deletedAt: null });
  }
}
new Undeleted() satisfies OutboxAdapter;
