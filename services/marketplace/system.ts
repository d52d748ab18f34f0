/** The `actorId` that is recorded for changes which the marketplace makes automatically, such as an expiry. */
export const SYSTEM_ACTOR_ID = "system:marketplace";
