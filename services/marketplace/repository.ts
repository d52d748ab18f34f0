import type { Db, Filter } from "mongodb";
import type { Tx } from "#backbone";
import { checkVersion, DAY_S, NotFoundError } from "#backbone/basics";
import { type Doc, makeIndexes } from "#backbone/support";
import type { Actor } from "#shared/actor";
import { createFileStore } from "#shared/files/stored-files";
import { type DeclaredCollection, declareCollection } from "#shared/mongo/collection";
import type { DocumentDoc } from "./documents/model.ts";
import { ensureHistoryIndexes } from "./history.ts";
import { claims } from "./jobs/claims.ts";
import type { JobDoc } from "./jobs/model.ts";
import type { ListingDoc } from "./listings/model.ts";
import { photos } from "./listings/photos.ts";
import type { ProviderDoc } from "./providers/provider.ts";
import type { QuoteDoc } from "./quotes/model.ts";
import type { ReviewDoc } from "./reviews/model.ts";

export const PROVIDERS = "providers";
export const LISTINGS = "listings";
export const QUOTES = "quotes";
export const JOBS = "work";

export const documents = declareCollection<DocumentDoc>("documents");
export const reviews = declareCollection<ReviewDoc>("reviews");
export const quotes = declareCollection<QuoteDoc>(QUOTES);
export const listings = declareCollection<ListingDoc>(LISTINGS);
export const providers = declareCollection<ProviderDoc>(PROVIDERS);
export const jobs = declareCollection<JobDoc>(JOBS);
export const DOCUMENT_BUCKET = "document_files";
export const documentFiles = createFileStore(DOCUMENT_BUCKET);

export type MarketTx = Tx<"marketplace">;

/**
 * The indexes for listing the quotes and jobs whose customer is a building. Managers filter by building and
 * administrators don't, and both may filter by status.
 */
const ORDER_INDEXES = [
  { buildingId: 1 },
  { buildingId: 1, status: 1 },
  {},
  { status: 1 },
].map((leadingFields) => ({
  key: { forBuilding: 1, ...leadingFields, _id: -1 } as Record<string, 1 | -1>,
  partialFilterExpression: { forBuilding: true },
}));

export async function ensureIndexes(db: Db): Promise<void> {
  await Promise.all([
    providers(db).createIndexes([
      {
        key: { userId: 1 },
        unique: true,
        partialFilterExpression: { userId: { $gt: "" } },
      },
      { key: { buildingIds: 1, _id: -1 } },
      { key: { admittedIds: 1, _id: -1 } },
    ]),
    listings(db).createIndexes([
      { key: { openIn: 1, category: 1, _id: -1 } },
      { key: { openIn: 1, _id: -1 } },
      { key: { providerId: 1, _id: -1 } },
      { key: { hidden: 1, _id: -1 }, partialFilterExpression: { hidden: true } },
      { key: { userId: 1, _id: -1 } },
    ]),
    quotes(db).createIndexes([
      // Each quote of a request gets a number (`seat`) from 0 to 4, so this index limits a request to five providers.
      { key: { requestId: 1, seat: 1 }, unique: true },
      { key: { requestId: 1, providerId: 1 }, unique: true },
      { key: { customerId: 1, _id: -1 } },
      { key: { providerUserId: 1, _id: -1 } },
      { key: { customerId: 1, status: 1, _id: -1 } },
      { key: { providerUserId: 1, status: 1, _id: -1 } },
      { key: { ticketId: 1, _id: -1 } },
      { key: { providerId: 1, status: 1 } },
      { key: { status: 1 } },
      { key: { buildingId: 1, ticketId: 1, _id: -1 } },
      ...ORDER_INDEXES,
    ]),
    jobs(db).createIndexes([
      { key: { customerId: 1, _id: -1 } },
      { key: { providerUserId: 1, _id: -1 } },
      { key: { buildingId: 1, _id: -1 } },
      { key: { buildingId: 1, status: 1, _id: -1 } },
      { key: { quoteId: 1 } },
      ...ORDER_INDEXES,
      { key: { status: 1, stepAt: 1 } },
    ]),
    reviews(db).createIndexes([
      { key: { jobId: 1, side: 1 }, unique: true },
      { key: { providerId: 1, side: 1, status: 1, _id: -1 } },
      { key: { authorId: 1, _id: -1 } },
    ]),
    documents(db).createIndex({ providerId: 1, _id: -1 }),
    photos(db).createIndexes([
      { key: { listingId: 1, _id: -1 } },
      { key: { providerId: 1 } },
    ]),
    documentFiles.ensureIndexes(db),
    ensureHistoryIndexes(db),
    makeIndexes(claims(db), [
      // Ensures that no two jobs of a provider reserve the same 15-minute slot.
      { key: { providerId: 1, slots: 1 }, unique: true },
      { key: { to: 1 }, expireAfterSeconds: DAY_S },
    ]),
  ]);
}

/**
 * Loads a document by its id, and checks the caller's access with `isAllowed`.
 * @throws NotFoundError if the document doesn't exist, or `isAllowed` returns false
 */
export async function findVisible<D extends Doc>(
  db: Db,
  { collection, name }: EntityType<D>,
  id: string,
  isAllowed: (doc: D) => boolean,
): Promise<D> {
  const doc = (await collection(db).findOne({ _id: id } as Filter<D>)) as D | null;
  if (!doc || !isAllowed(doc)) throw new NotFoundError(name);
  return doc;
}

/** Describes one type of document: its collection, and what error messages call such a document. */
export interface EntityType<D extends Doc> {
  readonly collection: DeclaredCollection<D>;
  readonly name: string;
}
export const PROVIDER: EntityType<ProviderDoc> = {
  collection: providers,
  name: "The provider",
};
export const LISTING: EntityType<ListingDoc> = {
  collection: listings,
  name: "The listing",
};
export const QUOTE: EntityType<QuoteDoc> = { collection: quotes, name: "The quote" };
export const REVIEW: EntityType<ReviewDoc> = { collection: reviews, name: "The review" };
export const JOB: EntityType<JobDoc> = { collection: jobs, name: "The job" };

export interface ChangeRequest {
  id: string;
  actor: Actor;
  /** The version from the request's `If-Match` header, or undefined if the request has no such header. */
  ifMatch: number | undefined;
}

/**
 * Loads a document in the transaction that will change it, and checks the caller's access and the expected version.
 * @throws NotFoundError if the document doesn't exist, or `isAllowed` returns false
 * @throws VersionMismatchError if the document's version differs from `ifMatch`
 */
export async function loadForChange<D extends Doc & { version: number }>(
  tx: MarketTx,
  { collection, name }: EntityType<D>,
  { id, actor, ifMatch }: ChangeRequest,
  isAllowed: (doc: D, actor: Actor) => boolean,
): Promise<D> {
  const doc = (await collection(tx).findOne({ _id: id } as Filter<D>)) as D | null;
  if (!doc || !isAllowed(doc, actor)) throw new NotFoundError(name);
  checkVersion(doc, ifMatch);
  return doc;
}
