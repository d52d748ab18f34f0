/** Implements the actions `{service}.deadLetters.*`, with one method for each action. */
import type { Backbone } from "../backbone.ts";
import type { DeadLetterParams } from "./action-schemas.ts";
import type { Archive } from "./archive-batch.ts";
import { loadContent, toStoredBody } from "./body.ts";
import {
  countByStatus,
  countSelection,
  loadSnapshots,
  loadStatuses,
  runBulkStep,
  selectPage,
} from "./bulk.ts";
import { changeDeadLetter, type DecideChange, type Operator } from "./change.ts";
import { waitForCacheExpiry } from "./closed.ts";
import { listBodyHashes } from "./compare-body.ts";
import { decideDiscard, decideRestore } from "./discard-restore.ts";
import { dryRun } from "./dry-run.ts";
import { decideEdit, type Edit } from "./edit.ts";
import { EditRefusedError } from "./errors.ts";
import { omitPersonalValues } from "./json-diff.ts";
import { nextStatus } from "./model.ts";
import {
  groupDeadLetters,
  listAuditEntries,
  listDeadLetters,
  showDeadLetter,
} from "./read.ts";
import { prepareReplay } from "./replay.ts";
import { resolveById } from "./resolve.ts";
import type { DetailView } from "./views.ts";

export class DeadLetterOperations {
  readonly #archive: Archive;
  readonly #operator: Operator;

  constructor(backbone: Backbone, service: string, operator: Operator) {
    this.#archive = { backbone, db: backbone.database(service), service };
    this.#operator = operator;
  }

  list(params: DeadLetterParams<"list">) {
    return listDeadLetters(this.#archive, params);
  }
  groups(params: DeadLetterParams<"groups">) {
    return groupDeadLetters(this.#archive, params);
  }
  show(params: DeadLetterParams<"show">) {
    return showDeadLetter(this.#archive, params);
  }
  audit(params: DeadLetterParams<"audit">) {
    return listAuditEntries(this.#archive, params);
  }

  /**
   * Replaces the payload or the whole body of an open dead letter.
   * @throws DeadLetterStateError if the dead letter is not open
   * @throws EditRefusedError if the edit is invalid
   */
  edit({ id, payload, body }: DeadLetterParams<"edit">): Promise<DetailView> {
    if ((payload === undefined) === (body === undefined))
      throw new EditRefusedError("Send either payload or body.", "");
    const edit: Edit = payload !== undefined ? { payload } : { body: body as object };
    const { db, backbone } = this.#archive;
    return this.#changeAndShow(id, async (deadLetter) => {
      nextStatus(deadLetter.status, "edit");
      const editResult = decideEdit(
        await loadContent(db, deadLetter),
        edit,
        backbone.registry,
      );
      const { diff, eventId, eventType, tenant } = editResult;
      // If the original body had no readable event id, the edit supplies one. The dead letter keeps its `_id`, and adds
      // the new event id to `replayedAs`, the list of its further event ids.
      const addedEventIds =
        eventId === deadLetter.eventId || deadLetter.replayedAs.includes(eventId)
          ? []
          : [eventId];
      const set = {
        ...toStoredBody(Buffer.from(editResult.body)),
        edited: true,
        earlierBodies: await listBodyHashes(db, deadLetter),
        eventType,
        ...tenant,
        replayedAs: [...deadLetter.replayedAs, ...addedEventIds],
      };
      const { def } = backbone.registry.event(eventType) ?? {};
      return { set, step: "edited", detail: { diff: omitPersonalValues(diff, def) } };
    });
  }

  /**
   * Sends the dead letter's event to its consumer again.
   * @throws the errors of `decideReplay` if the replay is not allowed
   */
  replay({ id, ...options }: DeadLetterParams<"replay">): Promise<DetailView> {
    return this.#changeAndShow(id, (deadLetter, tx) =>
      prepareReplay(this.#archive, deadLetter, tx, options),
    );
  }
  async discard({ id, reason }: DeadLetterParams<"discard">): Promise<DetailView> {
    const view = await this.#changeAndShow(id, async (deadLetter) =>
      decideDiscard(deadLetter, reason),
    );
    await waitForCacheExpiry();
    return view;
  }
  restore({ id }: DeadLetterParams<"restore">): Promise<DetailView> {
    return this.#changeAndShow(id, async (deadLetter) => decideRestore(deadLetter));
  }
  dryRun(params: DeadLetterParams<"dryRun">) {
    return dryRun(this.#archive, params);
  }

  count(params: DeadLetterParams<"count">) {
    return countSelection(this.#archive, params);
  }
  select(params: DeadLetterParams<"select">) {
    return selectPage(this.#archive, params);
  }
  freeze(params: DeadLetterParams<"freeze">) {
    return loadSnapshots(this.#archive, params);
  }
  bulk(params: DeadLetterParams<"bulk">) {
    return runBulkStep(this.#archive, this.#operator, params);
  }
  tally(params: DeadLetterParams<"tally">) {
    return countByStatus(this.#archive, params);
  }
  statuses(params: DeadLetterParams<"statuses">) {
    return loadStatuses(this.#archive, params);
  }

  async #changeAndShow(id: string, decide: DecideChange): Promise<DetailView> {
    await resolveById(this.#archive, id);
    await changeDeadLetter(this.#archive, this.#operator, id, decide);
    return showDeadLetter(this.#archive, { id });
  }
}
