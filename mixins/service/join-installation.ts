/** The checks and registrations that a node makes in MongoDB before it connects to RabbitMQ. */

import type { Service } from "moleculer";
import type { Backbone } from "../backbone.ts";
import { normalizeServiceName } from "../base/contracts/schema/checked-action.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { rejectNameCollisions, withoutField } from "../base/mongo/name-collisions.ts";
import { getField } from "../base/util/values/get-field.ts";
import { SERVICES } from "../installation/databases.ts";
import { readIdentity, saveIdentity } from "../installation/identity.ts";
import { checkJobsCollection } from "../jobs/job.ts";
import { JobRunner } from "../jobs/runner.ts";
import { OUTBOX } from "../outbox/row.ts";
import { LEASE_ID, type LeaseDoc } from "../relay/lease-rules.ts";
import { UNSHARDED_COLLECTIONS } from "../relay/unsharded-collections.ts";
import { getBackbone } from "./backbone-of-service.ts";
import { checkCollectionNames } from "./indexes.ts";

const APPLICATION_DOCUMENTS = {
  [SERVICES]: { ...withoutField("home"), $jsonSchema: { minProperties: 2 } },
  [OUTBOX]: withoutField("eventId"),
  leases: withoutField("epoch"),
};

/**
 * Checks that the library's collections in the service's database are not sharded, and that the application doesn't use
 * their names.
 * This runs before the node labels any RabbitMQ queue with the installation's name, because the fix for a collision, a
 * `collectionPrefix`, changes that name. For a service that is created after the broker's start, it runs when the
 * service starts.
 * @throws SetupError if a check fails
 */
export async function checkCollections(service: Service): Promise<void> {
  const { database, refuseSharded } = getBackbone(service);
  const db = database(normalizeServiceName(service));
  await checkCollectionNames(db);
  await refuseSharded(normalizeServiceName(service), UNSHARDED_COLLECTIONS.service);
  if (!(getField(service, "jobs") instanceof JobRunner)) return;
  await checkJobsCollection(db);
  await refuseSharded(normalizeServiceName(service), UNSHARDED_COLLECTIONS.jobs);
}

/**
 * Runs the start checks. If the node uses RabbitMQ and has services, it then loads and saves the identity of the
 * installation, which is the set of nodes that share the relay's database.
 * @throws SetupError if a check fails
 */
export async function joinInstallation(backbone: Backbone): Promise<void> {
  for (const check of backbone.startChecks) await check();
  const db = backbone.database("relay");
  const hasLease = async (): Promise<boolean> =>
    (await libraryCollection<LeaseDoc>(db, "leases").findOne({ _id: LEASE_ID })) !== null;
  await rejectNameCollisions(db, APPLICATION_DOCUMENTS, hasLease);
  await backbone.refuseSharded("relay", UNSHARDED_COLLECTIONS.relay);
  if (!backbone.settings.hasAmqp || !backbone.declarations.hasServices) return;
  const identity = await readIdentity(db);
  await saveIdentity(db, identity);
  backbone.declarations.begin(identity.name);
}
