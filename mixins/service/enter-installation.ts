/** What a node checks and records before it connects to RabbitMQ. */

import type { Service } from "moleculer";
import type { Backbone } from "../backbone.ts";
import { normalizeServiceName } from "../contracts/schema/checked-action.ts";
import { SERVICES } from "../installation/databases.ts";
import { readIdentity, saveIdentity } from "../installation/identity.ts";
import { checkJobsName } from "../jobs/job.ts";
import { JobRunner } from "../jobs/runner.ts";
import { lacking, refuseForeignCollections } from "../mongo/foreign-collections.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { OUTBOX } from "../outbox/row.ts";
import { LEASE_ID, type LeaseDoc } from "../relay/lease-rules.ts";
import { UNSHARDED_COLLECTIONS } from "../relay/unsharded-collections.ts";
import { getField } from "../util/values/part-of.ts";
import { backboneOf } from "./backbone-of-service.ts";
import { checkCollectionNames } from "./indexes.ts";

const FOREIGN = {
  [SERVICES]: { ...lacking("home"), $jsonSchema: { minProperties: 2 } },
  [OUTBOX]: lacking("eventId"),
  leases: lacking("epoch"),
};

/**
 * Runs before the node marks any queue, because the remedy changes the installation's name; and at the start of the service,
 * which may have been created later.
 * @throws SetupError
 */
export async function checkCollections(service: Service): Promise<void> {
  const { database, refuseSharded } = backboneOf(service);
  const db = database(normalizeServiceName(service));
  await checkCollectionNames(db);
  await refuseSharded(normalizeServiceName(service), UNSHARDED_COLLECTIONS.service);
  if (!(getField(service, "jobs") instanceof JobRunner)) return;
  await checkJobsName(db);
  await refuseSharded(normalizeServiceName(service), UNSHARDED_COLLECTIONS.jobs);
}

/** @throws SetupError */
export async function enterInstallation(backbone: Backbone): Promise<void> {
  for (const check of backbone.startChecks) await check();
  const db = backbone.database("relay");
  const hasLease = async (): Promise<boolean> =>
    (await ownCollection<LeaseDoc>(db, "leases").findOne({ _id: LEASE_ID })) !== null;
  await refuseForeignCollections(db, FOREIGN, hasLease);
  await backbone.refuseSharded("relay", UNSHARDED_COLLECTIONS.relay);
  if (!backbone.settings.hasAmqp || !backbone.declarations.hasServices) return;
  const identity = await readIdentity(db);
  await saveIdentity(db, identity);
  backbone.declarations.begin(identity.name);
}
