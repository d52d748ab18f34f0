/** Builds payloads for the events that several services consume. */
import { newId } from "#backbone/basics";
import type { PayloadOf } from "#shared/contract";

export const ticketCreated = (
  values: Partial<PayloadOf<"ticket.created">> = {},
): PayloadOf<"ticket.created"> => ({
  ticketId: newId(),
  number: 1,
  buildingId: newId(),
  unitId: newId(),
  reporterId: newId(),
  category: "plumbing",
  priority: "normal",
  title: "The tap drips",
  description: "Water leaks from the kitchen tap into the sink.",
  version: 1,
  dueAt: null,
  ...values,
});

export const userCreated = (userId: string): PayloadOf<"user.created"> => ({
  userId,
  email: `${userId}@example.com`,
  displayName: "Ann Oak",
  locale: "en",
  timeZone: "Europe/Berlin",
});

export const residentVerified = (
  home: Record<"userId" | "buildingId" | "unitId", string>,
): PayloadOf<"resident.verified"> => ({
  residencyId: newId(),
  relation: "owner",
  method: "code",
  actorId: home.userId,
  version: 1,
  ...home,
});

export const paymentSucceeded = (
  values: Omit<PayloadOf<"payment.succeeded">, "paymentId" | "paidAt">,
): PayloadOf<"payment.succeeded"> => ({
  paymentId: newId(),
  paidAt: new Date().toISOString(),
  ...values,
});
