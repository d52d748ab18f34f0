/** Operators' actions on the dead letters of a service, one method for each entry in action-schemas.ts. */
import type { Backbone } from "../backbone.ts";
import type { DeadLetterParams } from "./action-schemas.ts";
import type { Archive } from "./archive-batch.ts";
import { contentOf, storedForm } from "./body.ts";
import { bulk, count, freeze, select, statuses, tally } from "./bulk.ts";
import { changeLetter, type Decide, type Operator } from "./change.ts";
import { outlastLooks } from "./closed.ts";
import { listBodyHashes } from "./compare-body.ts";
import { dryRun } from "./dry-run.ts";
import { decideEdit, type Edit } from "./edit.ts";
import { EditRefusedError } from "./errors.ts";
import { withoutPersonal } from "./json-diff.ts";
import { next } from "./model.ts";
import { audit, groups, list, show } from "./read.ts";
import { replayed } from "./replay.ts";
import { resolveOne } from "./resolve.ts";
import { discarded, restored } from "./steps.ts";
import type { DetailView } from "./views.ts";

export class DeadLetterOperations {
  readonly #archive: Archive;
  readonly #operator: Operator;

  constructor(backbone: Backbone, service: string, operator: Operator) {
    this.#archive = { backbone, db: backbone.database(service), service };
    this.#operator = operator;
  }

  list(params: DeadLetterParams<"list">) {
    return list(this.#archive, params);
  }
  groups(params: DeadLetterParams<"groups">) {
    return groups(this.#archive, params);
  }
  show(params: DeadLetterParams<"show">) {
    return show(this.#archive, params);
  }
  audit(params: DeadLetterParams<"audit">) {
    return audit(this.#archive, params);
  }

  /** @throws DeadLetterStateError, EditRefusedError */
  edit({ id, payload, body }: DeadLetterParams<"edit">): Promise<DetailView> {
    if ((payload === undefined) === (body === undefined))
      throw new EditRefusedError("Send either payload or body.", "");
    const edit: Edit = payload !== undefined ? { payload } : { body: body as object };
    const { db, backbone } = this.#archive;
    return this.#step(id, async (letter) => {
      next(letter.status, "edit");
      const edited = decideEdit(await contentOf(db, letter), edit, backbone.registry);
      const { diff, eventId, eventType, tenant } = edited;
      // A repaired envelope contains its own event id; the letter keeps its id.
      const repaired =
        eventId === letter.eventId || letter.replayedAs.includes(eventId)
          ? []
          : [eventId];
      const set = {
        ...storedForm(Buffer.from(edited.body)),
        edited: true,
        earlierBodies: await listBodyHashes(db, letter),
        eventType,
        ...tenant,
        replayedAs: [...letter.replayedAs, ...repaired],
      };
      const { def } = backbone.registry.event(eventType) ?? {};
      return { set, step: "edited", detail: { diff: withoutPersonal(diff, def) } };
    });
  }

  /** @throws DeadLetterStateError, NotReplayableError, InboxExpiredError */
  replay({ id, ...options }: DeadLetterParams<"replay">): Promise<DetailView> {
    return this.#step(id, (letter, tx) => replayed(this.#archive, letter, tx, options));
  }
  async discard({ id, reason }: DeadLetterParams<"discard">): Promise<DetailView> {
    const view = await this.#step(id, async (letter) => discarded(letter, reason));
    await outlastLooks();
    return view;
  }
  restore({ id }: DeadLetterParams<"restore">): Promise<DetailView> {
    return this.#step(id, async (letter) => restored(letter));
  }
  dryRun(params: DeadLetterParams<"dryRun">) {
    return dryRun(this.#archive, params);
  }

  count(params: DeadLetterParams<"count">) {
    return count(this.#archive, params);
  }
  select(params: DeadLetterParams<"select">) {
    return select(this.#archive, params);
  }
  freeze(params: DeadLetterParams<"freeze">) {
    return freeze(this.#archive, params);
  }
  bulk(params: DeadLetterParams<"bulk">) {
    return bulk(this.#archive, this.#operator, params);
  }
  tally(params: DeadLetterParams<"tally">) {
    return tally(this.#archive, params);
  }
  statuses(params: DeadLetterParams<"statuses">) {
    return statuses(this.#archive, params);
  }

  async #step(id: string, decide: Decide): Promise<DetailView> {
    await resolveOne(this.#archive, id);
    await changeLetter(this.#archive, this.#operator, id, decide);
    return show(this.#archive, { id });
  }
}
