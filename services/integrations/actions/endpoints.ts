import { randomBytes } from "node:crypto";
import type { Tx } from "#backbone";
import { checkVersion, NotFoundError, newId } from "#backbone/basics";
import { checkSessionConfirmed } from "#shared/access/confirmed-session";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { save } from "#shared/mongo/save";
import { WebhookUrlError } from "../errors.ts";
import {
  buildManagedFilter,
  buildSecretRotation,
  type EndpointDoc,
  managesAll,
  viewEndpoint,
} from "../model.ts";
import { toOwnerFields, toPrincipal } from "../owner-rights.ts";
import { endpoints, findEndpoint } from "../repository.ts";

const checkUrl = (url: string | undefined, isPrivateAllowed: boolean): void => {
  if (url?.startsWith("http:") && !isPrivateAllowed) throw new WebhookUrlError();
};

const newSecret = (): string => `whsec_${randomBytes(32).toString("base64")}`;

function publishUrlSet(
  tx: Tx<"integrations">,
  { _id: endpointId, ownerId }: EndpointDoc,
): void {
  tx.publish(
    "webhook_endpoint.url_set",
    { endpointId, ownerId },
    { aggregateId: endpointId },
  );
}

export const createEndpoint = implement(
  "integrations.createEndpoint",
  async ({ params, actor, store, now, deps }) => {
    checkUrl(params.url, deps.isPrivateAllowed);
    if (!managesAll(actor, params.buildingIds))
      throw new NotFoundError("One of the buildings");
    checkSessionConfirmed(actor);
    const doc: EndpointDoc = {
      _id: newId(),
      version: 1,
      createdAt: now,
      updatedAt: now,
      ...toOwnerFields(actor),
      ...params,
      secret: newSecret(),
      status: "active",
      disabledBecause: null,
      deliveredAt: null,
    };
    await store.inTransaction(async (tx) => {
      endpoints(tx).later.insertOne(doc);
      publishUrlSet(tx, doc);
    });
    return { ...viewEndpoint(doc), secret: doc.secret };
  },
);

export const listEndpoints = implement(
  "integrations.listEndpoints",
  ({ params, actor, store: { db } }) =>
    findPage(endpoints(db), buildManagedFilter(actor), params, viewEndpoint),
);

export const getEndpoint = implement(
  "integrations.getEndpoint",
  async ({ params: { id }, actor, store: { db } }) =>
    viewEndpoint(await findEndpoint(db, id, actor)),
);

export const updateEndpoint = implement(
  "integrations.updateEndpoint",
  async (context) => {
    const { params, actor, ifMatch, store, deps } = context;
    const { id, ...changes } = params;
    checkUrl(changes.url, deps.isPrivateAllowed);
    await findEndpoint(store.db, id, actor);
    return store.inTransaction(async (tx) => {
      const before = await endpoints(tx).findOne({ _id: id });
      if (!before) throw new NotFoundError("The webhook endpoint");
      checkVersion(before, ifMatch);
      const status = changes.status ?? before.status;
      const disabledBecause =
        status === "active" ? null : (before.disabledBecause ?? "by_hand");
      const hasNewUrl = (changes.url ?? before.url) !== before.url;
      if (hasNewUrl) checkSessionConfirmed(actor);
      const after = await save(tx, endpoints, before, {
        ...changes,
        ...(hasNewUrl && toOwnerFields(actor)),
        // The user who enables an endpoint becomes its owner, and takes responsibility for its current URL and secret.
        // `secretBy`, the user who last changed the secret, is cleared, so the endpoint stays enabled if that user
        // loses their rights.
        ...(changes.status === "active" && { ...toOwnerFields(actor), secretBy: null }),
        disabledBecause,
      });
      if (hasNewUrl) publishUrlSet(tx, after);
      return viewEndpoint(after);
    });
  },
);

export const rotateSecret = implement(
  "integrations.rotateSecret",
  async ({ params: { id }, actor, store, ifMatch }) => {
    await findEndpoint(store.db, id, actor);
    checkSessionConfirmed(actor);
    return store.inTransaction(async (tx) => {
      const before = await endpoints(tx).findOne({ _id: id });
      if (!before) throw new NotFoundError("The webhook endpoint");
      const changes = {
        ...buildSecretRotation(before, newSecret(), tx.now),
        secretBy: toPrincipal(actor),
      };
      const after = await save(tx, endpoints, before, changes, ifMatch);
      return { ...viewEndpoint(after), secret: changes.secret };
    });
  },
);

export const deleteEndpoint = implement(
  "integrations.deleteEndpoint",
  async ({ params: { id }, actor, store }) => {
    await findEndpoint(store.db, id, actor);
    await store.inTransaction((tx) => endpoints(tx).deleteOne({ _id: id }));
    return {};
  },
);
