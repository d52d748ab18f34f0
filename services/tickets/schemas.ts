/** The schemas that the ticket service uses in the parameters and results of its actions. */
import Type, { type Static } from "typebox";
import { DANGERS } from "#shared/danger/kinds";
import {
  described,
  Id,
  line,
  nullable,
  oneOf,
  PersonName,
  ReasonText,
  resource,
  Time,
  text,
} from "#shared/fields";
import { CoverUrl, linkFields } from "#shared/files/file-links";

export const CategorySchema = oneOf(
  "plumbing",
  "electrical",
  "heating",
  "appliance",
  "structural",
  "elevator",
  "cleaning",
  "security",
  "noise",
  "other",
);
export type Category = Static<typeof CategorySchema>;
export const PrioritySchema = oneOf("low", "normal", "high", "urgent");
export const DangerSchema = oneOf(...DANGERS, "other");
export const StatusSchema = oneOf(
  "open",
  "in_progress",
  "deferred",
  "resolved",
  "closed",
  "cancelled",
);
export const SourceSchema = oneOf("app", "phone", "email", "in_person", "other");
export type Source = Static<typeof SourceSchema>;
export const ClockSchema = oneOf("first_response", "solution");
export const Title = line(140);
export const Description = text(5000);
export const Reason = text(1000);

export const CallerSchema = Type.Object(
  {
    name: line(80),
    phone: Type.Optional(
      Type.String({
        minLength: 3,
        maxLength: 40,
        format: "line",
        description: "The caller's phone number, in any format.",
      }),
    ),
  },
  {
    additionalProperties: false,
    description:
      "The person who called, if they have no account. The phone number is deleted when the ticket ends.",
  },
);
export type Caller = Static<typeof CallerSchema>;

export const AdviceSchema = Type.Object({
  kind: DangerSchema,
  name: Type.String(),
  advice: Type.String({
    description: "What the person should do now. Show this advice immediately.",
  }),
});
export type DangerAdvice = Static<typeof AdviceSchema>;

export const isEmergency = Type.Optional(
  Type.Boolean({
    description:
      "Whether the author says that this is an emergency. If true, the staff are alerted whatever the text says. If false, this text causes no alert. If absent, the built-in rules decide from the text.",
  }),
);
/** A flag that is still accepted, because the portal of 2.0.0 sends it with a report of a danger. */
export const IgnoredFlag = Type.Optional(
  Type.Boolean({ deprecated: true, description: "Has no effect." }),
);
export const toFormerReporter = Type.Optional(
  Type.Boolean({
    description:
      "True if reporters who have moved out read this too. Only staff can decide that, and must say true or false for a comment once such a reporter has written. A new title or description needs true.",
  }),
);
const hasWrittenSinceLeaving = Type.Optional(
  Type.Boolean({ description: "The reporter has moved out, and has written since." }),
);
const deniedDanger = Type.Optional(
  described(
    AdviceSchema,
    "The danger that the built-in rules found in the text, although its author has said that nobody is in danger.",
  ),
);

export const DuplicateSchema = Type.Object({
  id: Id,
  number: Type.Integer(),
  title: Type.String(),
  description: Type.String(),
  status: StatusSchema,
  unitName: Type.String(),
  reporterName: PersonName,
  reporterLeft: Type.Optional(Type.Boolean()),
  hasWrittenSinceLeaving,
  caller: nullable(CallerSchema),
  deniedDanger,
  updatedAt: Time,
});

export const TicketSchema = Type.Object({
  ...resource,
  number: Type.Integer({
    description:
      "The ticket's number. Each building numbers its tickets from 1, without gaps.",
  }),
  buildingId: Id,
  buildingName: Type.String(),
  unitId: described(Id, "Id of a unit or a common area."),
  unitName: Type.String(),
  reporterId: nullable(Id),
  reporterName: PersonName,
  reporterContact: Type.Optional(
    Type.Object(
      { email: nullable(Type.String()), phone: nullable(Type.String()) },
      {
        description:
          "How to reach the reporter, from their user account or from the unit's contact list. Only in `GET /tickets/{id}`, for staff and the provider who works on the ticket.",
      },
    ),
  ),
  source: SourceSchema,
  recordedById: nullable(
    described(Id, "The member of staff who created it for the reporter."),
  ),
  recordedByName: nullable(Type.String()),
  caller: nullable(CallerSchema),
  isForBuilding: Type.Optional(
    Type.Boolean({
      description:
        "True if staff have recorded the ticket for the building. `reporterId` is then that member of staff, who has no rights as a reporter.",
    }),
  ),
  isBuildingRetired: Type.Optional(
    Type.Boolean({
      description: "True if the building is retired. Only in `GET /tickets?own=true`.",
    }),
  ),
  teamId: nullable(Id),
  teamName: nullable(Type.String()),
  assigneeId: nullable(Id),
  assigneeName: nullable(Type.String()),
  category: CategorySchema,
  priority: PrioritySchema,
  title: Type.String(),
  description: Type.String(),
  status: StatusSchema,
  reason: nullable(
    Type.String({ description: "Reason given for the last change of status." }),
  ),
  reasonText: ReasonText,
  resolution: nullable(Type.String()),
  deferUntil: nullable(Time),
  visitAt: Type.Optional(nullable(described(Time, "When the staff will come."))),
  awaitsReply: Type.Optional(
    Type.Boolean({
      description:
        "True if the last message is from a resident. Only staff get this field, and only in `GET /tickets`.",
    }),
  ),
  dueAt: described(Time, "When the solution is due."),
  sla: Type.Array(
    Type.Object({
      clock: ClockSchema,
      dueAt: Time,
      paused: Type.Boolean({
        description:
          "True if the clock is stopped, because the ticket is deferred or has ended.",
      }),
      metAt: nullable(Time),
      breachedAt: nullable(described(Time, "When this deadline was reported as missed.")),
      earlierBreaches: Type.Optional(
        Type.Array(Time, {
          description:
            "When the deadlines that this one has replaced were reported as missed.",
        }),
      ),
    }),
  ),
  rating: nullable(Type.Integer()),
  flagged: Type.Boolean({
    description: "True if AI moderation asks staff to check the text.",
  }),
  summary: nullable(
    Type.String({ description: "A summary of the ticket, written by AI." }),
  ),
  reporterLeft: Type.Boolean({ description: "The reporter has moved out of the unit." }),
  hasWrittenSinceLeaving,
  jobId: nullable(
    described(
      Id,
      "The marketplace job in which a provider does the work. For a main ticket, it may be the job of a duplicate.",
    ),
  ),
  duplicates: Type.Optional(
    Type.Array(DuplicateSchema, {
      description:
        "The duplicates that were merged into this ticket. Staff and the provider get them in `GET /tickets/{id}`, and staff also in `GET /tickets?duplicates=true`.",
    }),
  ),
  coverUrl: CoverUrl,
  mergedInto: nullable(
    Type.Object(
      { id: Id, number: Type.Integer() },
      {
        description: "The main ticket of this duplicate, whose status it follows.",
      },
    ),
  ),
  incident: nullable(
    Type.Object(
      { id: Id, title: Type.String() },
      { description: "The incident that caused the problem." },
    ),
  ),
  deniedDanger,
  danger: nullable(
    Type.Object(
      {
        ...AdviceSchema.properties,
        reportedAt: Time,
        isAlarmWithheld: Type.Optional(
          Type.Boolean({
            description:
              "True if the staff were not alerted, because the reporter had reached the daily limit on alerts.",
          }),
        ),
        isReopenedWithoutAlarm: Type.Optional(
          Type.Boolean({
            description:
              "True if staff were alerted only before the ticket was last resolved.",
          }),
        ),
      },
      {
        description:
          "The danger that has made the ticket urgent, in the reader's language. It becomes null after a false alarm, or when the ticket is resolved or cancelled.",
      },
    ),
  ),
});

export const VisibilitySchema = oneOf("public", "internal");
export const CommentSchema = Type.Object({
  ...resource,
  ticketId: Id,
  authorId: nullable(Id),
  authorName: PersonName,
  body: Type.String(),
  visibility: VisibilitySchema,
  toFormerReporter,
  isWithdrawal: Type.Optional(
    Type.Boolean({
      description:
        "True if this comment is the reason with which the reporter tried to withdraw a danger. Staff decide whether the danger is over.",
    }),
  ),
  deniedDanger,
});

export const AttachmentSchema = Type.Object({
  ...resource,
  ticketId: Id,
  uploaderId: nullable(Id),
  uploaderName: PersonName,
  name: Type.String(),
  type: Type.String({ description: "Media type, detected from the content." }),
  bytes: Type.Integer(),
  sha256: Type.String(),
  ...linkFields,
});

export const VisitSchema = Type.Object({
  name: nullable(Type.String({ description: "The name of the provider." })),
  startsAt: Time,
  endsAt: Time,
});

const ChangedValue = nullable(
  Type.String({
    description:
      "The field's value. People, units and teams are given by name instead of by id.",
  }),
);
export const HistorySchema = Type.Object({
  id: Id,
  at: Time,
  actorId: nullable(
    described(
      Id,
      "The user who made the change. It is null if the system made the change, or the user has deleted their account.",
    ),
  ),
  actorName: Type.String({ description: "`System` if no person made the change." }),
  reason: nullable(Type.String()),
  reasonText: ReasonText,
  changes: Type.Array(
    Type.Object({ field: Type.String(), from: ChangedValue, to: ChangedValue }),
  ),
});

export const dangerIds = Type.Optional(
  Type.Array(Id, {
    maxItems: 1_000,
    description:
      "The tickets whose `danger` the caller has seen. This step takes no other danger off the desk.",
  }),
);

/** The parameters of a request that changes a ticket's status. */
export const statusChangeParams = {
  to: StatusSchema,
  reason: Type.Optional(Reason),
  resolution: Type.Optional(Reason),
  deferUntil: Type.Optional(Time),
  skipStart: Type.Optional(
    Type.Boolean({
      description: "If true, staff can resolve a ticket that is still open or deferred.",
    }),
  ),
  cancelVisit: Type.Optional(
    Type.Boolean({
      description:
        "If true, the staff's visit is cancelled too, and the reporter is notified. Use it with `deferred`.",
    }),
  ),
};
