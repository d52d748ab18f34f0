import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import type { PayloadOf } from "#shared/contract";
import type { DeputyDoc } from "./deputies/deputy.ts";
import type { RoleChange, UserDoc } from "./model.ts";

export function publishCreated(
  tx: Tx<"iam">,
  { _id, email, displayName, locale, timeZone, version }: UserDoc,
): void {
  const payload = { userId: _id, email, displayName, locale, timeZone };
  tx.publish("user.created", payload, { aggregateId: _id, aggregateVersion: version });
}

export function publishRoleChanged(
  tx: Tx<"iam">,
  { _id: userId, version }: UserDoc,
  { grant, to: change, until, endsSessions: _, ...cause }: RoleChange,
): void {
  const untilField = until && { until: until.toISOString() };
  const payload = { userId, ...grant, change, ...cause, version, ...untilField };
  tx.publish("user.role_changed", payload, {
    aggregateId: userId,
    aggregateVersion: version,
  });
}

export function publishDeputy(
  tx: Tx<"iam">,
  step: "created" | "updated" | "ended",
  { _id: deputyId, version, from, to, ...deputy }: DeputyDoc,
  actorId: string,
): void {
  const { userId, namedById, buildingIds } = deputy;
  const period = { from: from.toISOString(), to: to.toISOString() };
  tx.publish(
    `deputy.${step}`,
    { deputyId, userId, namedById, buildingIds, ...period, actorId, version },
    { aggregateId: deputyId, aggregateVersion: version },
  );
}

export function publishUpdated(
  tx: Tx<"iam">,
  { _id: userId, version }: UserDoc,
  changed: PayloadOf<"user.updated">["changed"],
): void {
  tx.publish(
    "user.updated",
    { userId, changed, version },
    { aggregateId: userId, aggregateVersion: version },
  );
}

export function publishRegistrationRepeated(
  tx: Tx<"iam">,
  { _id: userId, emailVerifiedAt }: UserDoc,
): void {
  const registrationId = newId();
  const payload = { registrationId, userId, verified: emailVerifiedAt !== null };
  tx.publish("registration.repeated", payload, {
    aggregateId: registrationId,
    aggregateVersion: 1,
  });
}

export function publishSecondFactor(
  tx: Tx<"iam">,
  { _id: userId, version }: UserDoc,
  change: "enabled" | "disabled" | "reset",
): void {
  tx.publish(
    "user.second_factor_changed",
    { userId, change, version, ...(change === "reset" && { hasSecurityEvent: true }) },
    { aggregateId: userId, aggregateVersion: version },
  );
}

export function publishSecurityChanged(
  tx: Tx<"iam">,
  userId: string,
  change: string,
  details: Omit<PayloadOf<"user.security_changed">, "userId" | "change"> = {},
): void {
  tx.publish(
    "user.security_changed",
    { userId, change, ...details },
    { aggregateId: userId },
  );
}

export function publishPasswordReset(
  tx: Tx<"iam">,
  userId: string,
  firstPassword?: PayloadOf<"password_reset.created">["firstPassword"],
): void {
  const resetId = newId();
  tx.publish(
    "password_reset.created",
    { resetId, userId, ...(firstPassword && { firstPassword }) },
    { aggregateId: resetId, aggregateVersion: 1 },
  );
}

/**
 * Publishes `user.email_verified`. The event leaves out the address, so consumers that need it must ask the iam
 * service.
 */
export function publishEmailVerified(
  tx: Tx<"iam">,
  { _id: userId, version }: UserDoc,
): void {
  tx.publish(
    "user.email_verified",
    { userId, version },
    { aggregateId: userId, aggregateVersion: version },
  );
}
