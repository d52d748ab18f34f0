/** The schemas of the events that the ticket service publishes. */

import Type from "typebox";
import { buildRecord, typedKeys } from "#backbone/basics";
import { event, olderVersion, versionedEvent } from "#shared/contract";
import { EMERGENCIES } from "#shared/danger/kinds";
import { described, Id, nullable, oneOf, Time } from "#shared/fields";
import { LevelSchema } from "./hours/schemas.ts";
import { incidentEvents } from "./incidents/contract.ts";
import { CategorySchema, ClockSchema, PrioritySchema, StatusSchema } from "./schemas.ts";

const DangerSchema = oneOf(
  "gas",
  "fire",
  "electricity",
  "trapped",
  "falling",
  "water",
  "entrance",
);
const EmergencySchema = oneOf(...EMERGENCIES);

const ticketFields = { ticketId: Id, number: Type.Integer(), buildingId: Id };
const version = Type.Integer({ description: "Version of the ticket after the change." });

/** The text that the reporter has written. `ticket.created` and `ticket.updated` both contain all these fields. */
export const reportedTextFields = {
  title: Type.String(),
  description: Type.String(),
};
/**
 * Declares the reporter's text as personal data. When the reporter deletes their account, the text is blanked in stored
 * copies of the event. The ticket itself is kept, without a reporter.
 */
const personalTextFields = {
  of: "reporterId",
  blank: buildRecord(typedKeys(reportedTextFields), () => ""),
} as const;

const isForCaller = Type.Optional(
  Type.Boolean({
    description:
      "True if a member of staff has recorded the ticket for the building, with or without a caller. That person is the `reporterId`, but can read the ticket only while they belong to the staff.",
  }),
);

const isDangerDenied = Type.Optional(
  Type.Boolean({
    description: "True if the text's author has said that nobody is in danger.",
  }),
);

/** Version 1 of `ticket.created`, which earlier releases published. It has no `dueAt`. */
const TicketCreatedV1 = {
  ...ticketFields,
  unitId: Id,
  reporterId: Id,
  category: CategorySchema,
  priority: PrioritySchema,
  title: Type.String(),
  description: Type.String(),
  version,
};
const TicketCreatedV2 = {
  ...TicketCreatedV1,
  ...reportedTextFields,
  isForCaller,
  isDangerDenied,
  dueAt: nullable(Time),
  watcherIds: Type.Optional(
    Type.Array(Id, {
      description: "Available members of the team responsible for the category.",
    }),
  ),
  teamId: Type.Optional(
    nullable(
      described(
        Id,
        "The team that is responsible for the ticket, or null if there is none.",
      ),
    ),
  ),
  danger: Type.Optional(
    described(
      DangerSchema,
      "The danger that the ticket reports. `ticket.danger_reported` is then published too.",
    ),
  ),
  emergency: Type.Optional(
    described(
      EmergencySchema,
      "The emergency that the ticket reports. `ticket.emergency_reported` is then published too.",
    ),
  ),
};

const watcherIds = Type.Optional(
  Type.Array(Id, {
    description:
      "The available members of the ticket's team, who are notified because the ticket has no assignee or the assignee is away. It is absent if only the assignee needs to be notified.",
  }),
);

/** The reporter's id. It is optional because stored events of earlier releases don't have it. */
const reporterId = Type.Optional(nullable(Id));

const isBulk = Type.Optional(
  Type.Boolean({
    description: "True if the same request has also changed other tickets.",
  }),
);

/**
 * The ticket's title, so that a notification can name the problem. It is optional because stored events of earlier
 * releases don't have it.
 */
const title = Type.Optional(Type.String());
const erasableTitle = { personal: { of: "reporterId", blank: { title: "" } } } as const;

const VisitChange = Type.Object(
  {
    from: nullable(
      described(Time, "The previous visit time, or null if no visit was set."),
    ),
    to: nullable(
      described(Time, "The new visit time, or null if the visit was removed."),
    ),
    assigneeId: nullable(
      described(
        Id,
        "The ticket's assignee. It is null if there is none, or if the ticket is a duplicate.",
      ),
    ),
    reporterLeft: Type.Boolean({ description: "The reporter has moved out." }),
  },
  { description: "Present if the visit time was set, changed or removed." },
);

const Separation = Type.Object(
  {
    mainNumber: Type.Integer({ description: "Number of the former main ticket." }),
    assigneeId: nullable(Id),
    watcherIds,
    visitAt: nullable(described(Time, "The coming visit, which the ticket keeps.")),
  },
  {
    description:
      "Present if the ticket is no longer a duplicate, because its main ticket was withdrawn.",
  },
);

const CancelledJob = Type.Object(
  {
    jobId: Id,
    startsAt: Time,
    endsAt: Time,
    waitingIds: Type.Array(Id, {
      description: "The reporter and the responsible staff, who expected the provider.",
    }),
  },
  {
    description:
      "Present if a provider's job was cancelled, and the ticket has kept its status.",
  },
);

const alarmFields = {
  title: Type.String(),
  place: Type.String({ description: "Names of the building and the unit." }),
  onDutyIds: Type.Array(Id, {
    description:
      "The assignee and the members of the ticket's team, except those who are away. If it is empty, all staff are alerted.",
  }),
  version,
};

const replyFields = {
  ...ticketFields,
  title,
  isForCaller,
  isHiddenFromReporter: Type.Optional(
    Type.Boolean({
      description: "True if the reporter has moved out, and must not read this reply.",
    }),
  ),
  authorId: Id,
  reporterId: nullable(Id),
  assigneeId: nullable(Id),
  contractorId: Type.Optional(nullable(Id)),
  main: Type.Optional(
    Type.Object(
      { ticketId: Id, number: Type.Integer(), contractorId: nullable(Id) },
      {
        description:
          "Set if the reply was sent on a duplicate. It names the main ticket, and the provider who works on the main ticket.",
      },
    ),
  ),
  watcherIds,
};

export const events = {
  ...incidentEvents,
  "ticket.escalated": event(
    {
      ...ticketFields,
      title,
      isForCaller,
      reporterId,
      assigneeId: nullable(Id),
      clock: ClockSchema,
      dueAt: Time,
      to: LevelSchema.properties.to,
    },
    erasableTitle,
  ),
  "ticket.created": versionedEvent(
    [olderVersion(TicketCreatedV1, (payload) => ({ ...payload, dueAt: null }))],
    TicketCreatedV2,
    { personal: personalTextFields },
  ),
  "ticket.updated": event(
    {
      ...ticketFields,
      unitId: Id,
      reporterId: nullable(Id),
      category: CategorySchema,
      priority: PrioritySchema,
      status: StatusSchema,
      ...reportedTextFields,
      isForCaller,
      isDangerDenied,
      visit: Type.Optional(VisitChange),
      separated: Type.Optional(Separation),
      cancelledJob: Type.Optional(CancelledJob),
      newResident: Type.Optional(
        Type.Object(
          { userId: Id, visitAt: Time },
          {
            description:
              "Present if somebody has moved into the unit, and must be told of the coming visit.",
          },
        ),
      ),
      actorId: Type.String(),
      version,
    },
    { personal: personalTextFields },
  ),
  "ticket.danger_reported": event(
    { ...ticketFields, reporterId: nullable(Id), danger: DangerSchema, ...alarmFields },
    erasableTitle,
  ),
  "ticket.emergency_reported": event(
    {
      ...ticketFields,
      reporterId: nullable(Id),
      danger: EmergencySchema,
      ...alarmFields,
    },
    erasableTitle,
  ),
  "ticket.assigned": event(
    {
      ...ticketFields,
      title,
      isForCaller,
      reporterId,
      assigneeId: Id,
      isDanger: Type.Optional(
        Type.Boolean({
          description:
            "True if the ticket reports a danger, and was assigned automatically when it was created.",
        }),
      ),
      isSeparated: Type.Optional(
        Type.Boolean({
          description:
            "True if the ticket was a duplicate, and keeps the assignee and the visit of its withdrawn main ticket.",
        }),
      ),
      isBulk,
      actorId: Type.String(),
      version,
    },
    erasableTitle,
  ),
  "ticket.unassigned": event(
    {
      ...ticketFields,
      title,
      isForCaller,
      reporterId,
      formerAssigneeId: Id,
      visitAt: Type.Optional(
        described(Time, "The coming visit, which has nobody to make it."),
      ),
      isBulk,
      actorId: Type.String(),
      reason: oneOf("by_staff", "role_ended", "account_deleted"),
      version,
    },
    erasableTitle,
  ),
  "ticket.status_changed": event(
    {
      ...ticketFields,
      title,
      isForCaller,
      reporterId: nullable(Id),
      assigneeId: nullable(Id),
      from: StatusSchema,
      to: StatusSchema,
      reason: nullable(Type.String()),
      resolution: Type.Optional(
        Type.String({
          description: "What was done. Set when the new status is resolved.",
        }),
      ),
      reporterLeft: Type.Optional(
        Type.Boolean({
          description:
            "True if the reporter has moved out, and must not read the reason or the resolution.",
        }),
      ),
      watcherIds,
      follows: Type.Optional(
        described(
          oneOf("merge", "main"),
          "Set if a duplicate has taken the status of its main ticket. `merge` means that it has just been merged, and `main` that the main ticket's status has changed.",
        ),
      ),
      isBulk,
      actorId: Type.String(),
      version,
    },
    {
      personal: {
        of: "reporterId",
        alsoOf: ["actorId"],
        blank: { title: "", reason: null },
      },
    },
  ),
  "ticket.merged": event(
    {
      ...ticketFields,
      title,
      isForCaller,
      reporterId: nullable(Id),
      mainId: described(
        Id,
        "The main ticket. The duplicate follows its status from now on.",
      ),
      into: Type.Integer({ description: "Number of the main ticket." }),
      assigneeId: Type.Optional(
        nullable(described(Id, "The assignee of the main ticket.")),
      ),
      formerAssigneeId: Type.Optional(
        nullable(described(Id, "The assignee that the duplicate had before the merge.")),
      ),
      watcherIds,
      isBulk,
      actorId: Type.String(),
      version,
    },
    erasableTitle,
  ),
  "ticket.closed": event({
    ...ticketFields,
    reporterId: nullable(Id),
    resolution: nullable(Type.String()),
    rating: nullable(Type.Integer()),
    version,
  }),
  "ticket_comment.created": event(
    {
      commentId: Id,
      ...replyFields,
      isDangerDenied,
      copyOf: Type.Optional(
        described(
          Id,
          "The comment on the main ticket that this one repeats for the reporter of a duplicate.",
        ),
      ),
    },
    erasableTitle,
  ),
  "ticket_photos.created": event(
    {
      attachmentId: described(Id, "The last file of a reply that has no text."),
      ...replyFields,
    },
    erasableTitle,
  ),
  "ticket.sla_breached": event(
    {
      ...ticketFields,
      title,
      isForCaller,
      reporterId,
      assigneeId: Type.Optional(nullable(Id)),
      clock: ClockSchema,
      dueAt: Time,
      escalates: Type.Optional(
        Type.Boolean({
          description:
            "True if the building has escalation levels. The event `ticket.escalated` then says who must be notified.",
        }),
      ),
    },
    erasableTitle,
  ),
};
