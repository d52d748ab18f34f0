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
const personal = {
  of: "reporterId",
  blank: buildRecord(typedKeys(reportedTextFields), () => ""),
} as const;

const isForCaller = Type.Optional(
  Type.Boolean({
    description:
      "The reporter has recorded it for a caller, and reads it only as a member of staff.",
  }),
);

const isDangerDenied = Type.Optional(
  Type.Boolean({ description: "The text's author has said that nobody is in danger." }),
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
  teamId: Type.Optional(nullable(described(Id, "null: no team is responsible."))),
  danger: Type.Optional(
    described(DangerSchema, "The ticket is also announced by `ticket.danger_reported`."),
  ),
  emergency: Type.Optional(
    described(
      EmergencySchema,
      "The ticket is also announced by `ticket.emergency_reported`.",
    ),
  ),
};

const watcherIds = Type.Optional(
  Type.Array(Id, {
    description:
      "Present members of the ticket's team, if it has no assignee or the assignee is away. Absent: the assignee is enough.",
  }),
);

/** The reporter's id. It is optional because earlier releases don't send it. */
const reporterId = Type.Optional(nullable(Id));

const isBulk = Type.Optional(
  Type.Boolean({ description: "The same action has changed other tickets too." }),
);

/**
 * The ticket's title, so that a notification can name the problem. It is optional because earlier releases don't send
 * it.
 */
const title = Type.Optional(Type.String());
const erasableTitle = { personal: { of: "reporterId", blank: { title: "" } } } as const;

const VisitChange = Type.Object(
  {
    from: nullable(described(Time, "null: no visit was set.")),
    to: nullable(described(Time, "null: the visit was removed.")),
    assigneeId: nullable(described(Id, "null for a duplicate.")),
    reporterLeft: Type.Boolean({ description: "The reporter has moved out." }),
  },
  { description: "Present if the visit time was set, changed or removed." },
);

const alarmFields = {
  title: Type.String(),
  place: Type.String({ description: "Names of the building and the unit." }),
  onDutyIds: Type.Array(Id, {
    description:
      "The assignee and the team's members, unless they are away. Empty: all staff are concerned.",
  }),
  version,
};

export const events = {
  ...incidentEvents,
  "ticket.escalated": event(
    {
      ...ticketFields,
      title,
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
    { personal },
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
      actorId: Type.String(),
      version,
    },
    { personal },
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
      reporterId,
      assigneeId: Id,
      isDanger: Type.Optional(
        Type.Boolean({ description: "It was assigned as it was reported as a danger." }),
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
      reporterId,
      formerAssigneeId: Id,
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
      watcherIds,
      follows: Type.Optional(
        described(
          oneOf("merge", "main"),
          "A duplicate takes the status of its main ticket: as it is merged, or later.",
        ),
      ),
      isBulk,
      actorId: Type.String(),
      version,
    },
    erasableTitle,
  ),
  "ticket.merged": event(
    {
      ...ticketFields,
      title,
      reporterId: nullable(Id),
      mainId: described(Id, "The main ticket, whose status it follows from now on."),
      into: Type.Integer({ description: "Number of the main ticket." }),
      assigneeId: Type.Optional(nullable(described(Id, "Of the main ticket."))),
      formerAssigneeId: Type.Optional(
        nullable(described(Id, "Of the duplicate, until now.")),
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
      ...ticketFields,
      title,
      authorId: Id,
      reporterId: nullable(Id),
      assigneeId: nullable(Id),
      contractorId: Type.Optional(nullable(Id)),
      isDangerDenied,
      copyOf: Type.Optional(
        described(
          Id,
          "The comment on the main ticket that this one repeats for the reporter of a duplicate.",
        ),
      ),
      main: Type.Optional(
        Type.Object(
          { ticketId: Id, number: Type.Integer(), contractorId: nullable(Id) },
          {
            description:
              "For a comment that was written on a duplicate: its main ticket, and the provider who works on that.",
          },
        ),
      ),
      watcherIds,
    },
    erasableTitle,
  ),
  "ticket.sla_breached": event(
    {
      ...ticketFields,
      title,
      reporterId,
      assigneeId: Type.Optional(nullable(Id)),
      clock: ClockSchema,
      dueAt: Time,
      escalates: Type.Optional(
        Type.Boolean({
          description: "true: `ticket.escalated` names the people to notify.",
        }),
      ),
    },
    erasableTitle,
  ),
};
