/** Declares the events and actions for marketplace jobs and their reviews. */
import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { action, event } from "#shared/contract";
import {
  byId,
  command,
  creation,
  described,
  Id,
  nullable,
  oneOf,
  Time,
  text,
} from "#shared/fields";
import { listPaymentUses } from "#shared/payment-use";
import { ReviewSchema, reviewFields, SideSchema } from "../reviews/schemas.ts";
import {
  Actor,
  Amount,
  ForBuilding,
  timeSpanFields,
  UserIdOrNull,
  Version,
} from "../schemas.ts";
import {
  CancellationSchema,
  JobSchema,
  JobStatusSchema,
  ReceiptSchema,
} from "./schemas.ts";

const jobFields = {
  jobId: Id,
  quoteId: Id,
  title: Type.String(),
  providerId: Id,
  providerUserId: UserIdOrNull,
  customerId: UserIdOrNull,
  forBuilding: ForBuilding,
  buildingId: Id,
  ticketId: nullable(Id),
};
const priceFields = {
  amount: Amount,
  currency: Type.String(),
  commission: Type.Integer({
    description:
      "The commission that the building keeps from the gross amount, in minor units.",
  }),
};

const moveFields = {
  ...jobFields,
  startsAt: Time,
  endsAt: Time,
  actorId: Actor,
  version: Version,
};

const statusChange = event(
  {
    ...jobFields,
    startsAt: Time,
    endsAt: Time,
    from: JobStatusSchema,
    to: JobStatusSchema,
    reason: nullable(Type.String()),
    ...priceFields,
    acceptBy: Type.Optional(
      described(
        Time,
        "The time at which delivered work is accepted automatically, unless the customer has responded.",
      ),
    ),
    refundAmount: nullable(
      Type.Integer({
        description:
          "The amount to refund, in minor units and including tax. It is set when the job is cancelled, or its dispute is decided in part.",
      }),
    ),
    paymentId: nullable(Id),
    onAccount: Type.Optional(
      Type.Boolean({
        description:
          "True if the building has ordered the job without paying in advance. No `job.booked` is published for such a job, and `refundAmount` is the part of the price that the building does not owe.",
      }),
    ),
    actorId: Actor,
    version: Version,
  },
  { personal: { of: "customerId", alsoOf: ["actorId"], blank: { reason: null } } },
);

export const jobEvents = {
  "job.booked": event({
    ...jobFields,
    ...timeSpanFields,
    ...priceFields,
    paymentId: Id,
    version: Version,
  }),
  /** Published for every change of a job's status. When a paid job is booked, `job.booked` is published as well. */
  "job.status_changed": statusChange,
  /** Follows `job.status_changed` if a dispute is decided in part. */
  "job.price_reduced": statusChange,
  /** Published when one side proposes another time for a booked job. `job.moved` follows if the other side accepts. */
  "job.move_proposed": event(moveFields),
  "job.moved": event(moveFields),
  /** Published when a payment has arrived that can't book a job. The billing service refunds the payment in full. */
  "job.refused": event({
    quoteId: Id,
    paymentId: Id,
    customerId: UserIdOrNull,
    buildingId: Id,
    amount: Amount,
    currency: Type.String(),
    reason: Type.String(),
    isReleased: Type.Optional(
      Type.Boolean({
        description:
          "True if the billing service had already decided to refund this payment, so the refund may come before this event.",
      }),
    ),
  }),
  "review.created": event(
    {
      reviewId: Id,
      jobId: Id,
      providerId: Id,
      buildingId: Id,
      authorId: Id,
      side: SideSchema,
      otherId: Type.Union([Id, Type.Null()], {
        description: "The user who is being reviewed.",
      }),
      title: Type.String(),
      startsAt: Type.Optional(described(Time, "The start of the work.")),
      stars: Type.Integer(),
      body: Type.String(),
      version: Version,
    },
    { personal: { of: "authorId", blank: { body: "" } } },
  ),
  /** Published when AI moderation hides a review, and when a manager approves the review. */
  "review.status_changed": event({
    reviewId: Id,
    jobId: Id,
    providerId: Id,
    buildingId: Id,
    authorId: UserIdOrNull,
    title: Type.String({ description: "The job's title." }),
    from: oneOf("visible", "hidden"),
    to: oneOf("visible", "hidden"),
    actorId: Actor,
    version: Version,
  }),
};

export const jobActions = {
  listJobs: action({
    summary:
      "List the caller's jobs as customer or provider, with the orders and disputes of the buildings that they manage. `buildingId`: all jobs in that building",
    access: "user",
    params: {
      buildingId: Type.Optional(Id),
      quoteId: Type.Optional(Id),
      status: Type.Optional(JobStatusSchema),
      open: Type.Optional(
        Type.Boolean({
          description:
            "If false, lists only completed and cancelled jobs. If true, lists only the other jobs.",
        }),
      ),
      ...pagingParams,
    },
    result: pageOf(JobSchema),
    rest: { method: "GET", path: "/jobs" },
  }),
  getJob: action({
    summary: "Show a job, with the other side's contact details once it is booked",
    access: "user",
    params: byId,
    result: JobSchema,
    rest: { method: "GET", path: "/jobs/{id}" },
  }),
  visitOf: action({
    summary: "Return who comes for a job, and when",
    access: "internal",
    params: byId,
    result: Type.Object({
      name: nullable(Type.String()),
      startsAt: Time,
      endsAt: Time,
      isOff: Type.Boolean({ description: "The job is cancelled." }),
      isOpen: Type.Boolean({
        description: "Whether the job is neither cancelled nor completed.",
      }),
    }),
  }),
  transitionJob: action({
    summary:
      "Change the status of a job: start, deliver, accept, ask for changes, dispute, cancel, decide a dispute",
    access: "user",
    params: {
      id: Id,
      to: JobStatusSchema,
      reason: Type.Optional(text(1_000)),
      refundAmount: Type.Optional(
        Type.Integer({
          minimum: 1,
          description:
            "Decides a dispute in part, together with `to: completed`. It is the part of the price that the customer gets back or does not owe, in minor units and including tax.",
        }),
      ),
    },
    result: JobSchema,
    rest: command("/jobs/{id}/transitions"),
  }),
  answerJobDispute: action({
    summary: "Give the provider's side of a dispute",
    access: "user",
    params: { id: Id, text: text(1_000) },
    result: JobSchema,
    rest: command("/jobs/{id}/answer"),
  }),
  moveJob: action({
    summary:
      "Propose another time for a booked job, or accept the other side's proposal by sending the same hours",
    access: "user",
    params: { id: Id, ...timeSpanFields },
    result: JobSchema,
    rest: command("/jobs/{id}/move"),
  }),
  receipt: action({
    summary: "What was sold with the job of a quote, and by whom, for the invoice",
    access: "internal",
    params: byId,
    result: ReceiptSchema,
  }),
  listPaymentUses,
  previewJobCancellation: action({
    summary: "Show the refund for cancelling now",
    access: "user",
    params: byId,
    result: CancellationSchema,
    rest: { method: "GET", path: "/jobs/{id}/cancellation-preview", problems: [409] },
  }),
  createReview: action({
    summary:
      "Review a completed job. Reviews become visible when both sides have written theirs, or after a week",
    access: "user",
    params: { id: Id, ...reviewFields },
    result: ReviewSchema,
    rest: creation("/jobs/{id}/reviews", "/jobs/{jobId}/reviews"),
  }),
  listJobReviews: action({
    summary: "List the reviews of a job that the caller may see",
    access: "user",
    params: { id: Id, ...pagingParams },
    result: pageOf(ReviewSchema),
    rest: { method: "GET", path: "/jobs/{id}/reviews" },
  }),
  approveReview: action({
    summary: "Publish a review that AI moderation has hidden",
    access: "manager",
    params: byId,
    result: ReviewSchema,
    rest: command("/reviews/{id}/approve"),
  }),
  listProviderReviews: action({
    summary:
      "List customers' reviews of a provider. Managers also see those that AI moderation has hidden in their buildings",
    access: "user",
    params: {
      id: Id,
      hidden: Type.Optional(
        Type.Boolean({
          description:
            "If true, lists only the reviews that AI moderation has hidden in the buildings that the caller manages.",
        }),
      ),
      ...pagingParams,
    },
    result: pageOf(ReviewSchema),
    rest: { method: "GET", path: "/providers/{id}/reviews" },
  }),
};
