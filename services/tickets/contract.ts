import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { listHoldingsAction } from "#shared/access/holdings-contract";
import { type ActionsOf, action, defineContract, type EventsOf } from "#shared/contract";
import { NAME_EVENTS } from "#shared/directory/events";
import {
  byId,
  command,
  creation,
  described,
  exportPerson,
  Id,
  nullable,
  oneOf,
  Time,
  text,
} from "#shared/fields";
import {
  defineLinkDownload,
  ExportedFileUrl,
  FileName,
  PhotoLinksSchema,
  Sha256,
} from "#shared/files/file-links";
import { areaActions } from "./areas/contract.ts";
import { AreaSchema } from "./areas/schemas.ts";
import { events } from "./contract-events.ts";
import { deskActions } from "./desk/contract.ts";
import { FilterSchema, TotalsSchema, ViewSchema } from "./desk/schemas.ts";
import { serviceActions } from "./hours/contract.ts";
import { ServiceSchema } from "./hours/schemas.ts";
import { incidentActions } from "./incidents/contract.ts";
import { IncidentSchema } from "./incidents/schemas.ts";
import {
  AdviceSchema,
  AttachmentSchema,
  CallerSchema,
  CategorySchema,
  CommentSchema,
  Description,
  HistorySchema,
  IgnoredFlag,
  isEmergency,
  PrioritySchema,
  Reason,
  SourceSchema,
  statusChangeParams,
  TicketSchema,
  Title,
  toFormerReporter,
  VisibilitySchema,
  VisitSchema,
} from "./schemas.ts";
import { ticketStates } from "./states.ts";
import { teamActions } from "./teams/contract.ts";
import { TeamSchema } from "./teams/schemas.ts";

/** These schemas are exported for the `ai` service, which suggests a category and a priority for each ticket. */
export { CategorySchema, PrioritySchema, TicketSchema };

const AuthoredText = nullable(Type.Object({ authorId: Id, text: Type.String() }));

export { ActiveCountsSchema, ActivitySchema } from "./desk/schemas.ts";
export { IncidentSchema };

export const tickets = defineContract({
  service: "tickets",
  summary: "Maintenance tickets.",
  processing: {
    purpose: "Residents report problems in the building, and staff solve them.",
    afterDeletion:
      "Their tickets, comments and attachments, and the reasons in a ticket's history, with a former resident as the author. They are the building's record of its repairs.",
    expires: { alarms: { what: "when a person declared emergencies", period: "1 day" } },
  },
  schemas: {
    Ticket: TicketSchema,
    TicketComment: CommentSchema,
    TicketAttachment: AttachmentSchema,
    TicketView: ViewSchema,
    TicketTotals: TotalsSchema,
    Team: TeamSchema,
    CommonArea: AreaSchema,
    Incident: IncidentSchema,
    ServiceHours: ServiceSchema,
  },
  events,
  whilePaused:
    "Tickets get no triage and no news from providers' jobs, and dangers that only the model finds raise no alarm.",
  consumes: [
    "ai.moderation_result",
    "ai.summary_ready",
    "ai.danger_found",
    "user.deleted",
    "user.role_changed",
    "resident.verified",
    "resident.unverified",
    "building.retired",
    "building.restored",
    "job.status_changed",
    ...NAME_EVENTS,
  ],
  states: { "a ticket": ticketStates },
  actions: {
    ...deskActions,
    ...areaActions,
    ...teamActions,
    ...incidentActions,
    ...serviceActions,
    waitingFor: action({
      summary:
        "Return who waits for the work on a ticket and on the tickets merged with it; nobody once it has ended",
      access: "internal",
      params: byId,
      result: Type.Object({
        tickets: Type.Array(
          Type.Object({
            id: Id,
            number: Type.Integer(),
            title: Type.Optional(Type.String()),
            reporterId: nullable(Id),
            unitId: Type.Optional(
              described(
                Id,
                "The unit whose residents are told of a visit, because none of them follows the ticket.",
              ),
            ),
            caretakerIds: Type.Array(Id),
          }),
          { description: "The main ticket comes first." },
        ),
      }),
    }),
    create: action({
      summary:
        "Create a ticket for a problem in one of the caller's units or a common area. Staff can create one for somebody else",
      access: "user",
      params: {
        unitId: Id,
        category: CategorySchema,
        priority: Type.Optional(PrioritySchema),
        title: Title,
        description: Description,
        reporterId: Type.Optional(
          described(Id, "For staff: the resident for whom they create the ticket."),
        ),
        caller: Type.Optional(CallerSchema),
        source: Type.Optional(SourceSchema),
        isEmergency,
      },
      result: TicketSchema,
      rest: creation("/tickets", "/tickets/{id}", { dangerIn: ["title", "description"] }),
    }),
    checkDanger: action({
      summary: "Check whether a text sounds like a danger, without storing it",
      access: "user",
      params: { text: text(10_200) },
      result: Type.Object({ danger: nullable(AdviceSchema) }),
      rest: { ...command("/danger-checks"), perMinute: 120, urgent: true },
    }),
    get: action({
      summary: "Show a ticket",
      access: "user",
      params: byId,
      result: TicketSchema,
      rest: { method: "GET", path: "/tickets/{id}" },
    }),
    update: action({
      summary:
        "Change a ticket. Reporters can change the text while it is open, staff also category, priority, place and visit time",
      access: "user",
      params: {
        id: Id,
        title: Type.Optional(Title),
        description: Type.Optional(Description),
        category: Type.Optional(CategorySchema),
        priority: Type.Optional(PrioritySchema),
        unitId: Type.Optional(
          described(
            Id,
            "Moves the ticket to another unit or common area in the same building.",
          ),
        ),
        visitAt: Type.Optional(
          nullable(described(Time, "When the staff will come. null removes the visit.")),
        ),
        isEmergency,
        toFormerReporter,
      },
      result: TicketSchema,
      rest: {
        method: "PATCH",
        path: "/tickets/{id}",
        dangerIn: ["title", "description"],
      },
    }),
    assign: action({
      summary: "Assign a ticket to a member of staff",
      access: "staff",
      params: { id: Id, assigneeId: nullable(Id), reason: Type.Optional(Reason) },
      result: TicketSchema,
      rest: command("/tickets/{id}/assign"),
    }),
    declareFalseAlarm: action({
      summary:
        "End the danger of a ticket and of its duplicates as a false alarm, and tell their reporters",
      access: "staff",
      params: {
        id: Id,
        message: described(Reason, "What the reporters are told, as a comment."),
        priority: Type.Optional(
          described(
            oneOf("low", "normal", "high"),
            "The new priority. The default is `normal`.",
          ),
        ),
        resolve: Type.Optional(
          Type.Boolean({
            description:
              "If true, the ticket is resolved too, and `message` is its resolution.",
          }),
        ),
        toFormerReporter,
      },
      result: TicketSchema,
      rest: command("/tickets/{id}/false-alarm"),
    }),
    createAttachment: action({
      summary:
        "Attach a picture, video or PDF of up to 10 MB, as the body or as the only file of a form (multipart/form-data)",
      access: "user",
      params: {
        id: Id,
        name: FileName,
        sha256: Sha256,
        toFormerReporter,
        notify: Type.Optional(
          Type.Boolean({
            description:
              "If true, the people on the ticket are notified, as of a comment. Set it on the last file of a reply that has no text.",
          }),
        ),
      },
      result: AttachmentSchema,
      rest: creation(
        "/tickets/{id}/attachments",
        "/tickets/{ticketId}/attachments/{id}",
        {
          query: ["name", "notify", "toFormerReporter"],
          perMinute: 60,
          upload: {
            maxBytes: 10 * 1024 * 1024,
          },
        },
      ),
    }),
    listAttachments: action({
      summary: "List the attachments of a ticket, newest first",
      access: "user",
      params: { id: Id, ...pagingParams },
      result: pageOf(AttachmentSchema),
      rest: { method: "GET", path: "/tickets/{id}/attachments" },
    }),
    getAttachment: action({
      summary: "Download an attachment",
      access: "user",
      params: { id: Id, attachmentId: Id },
      result: Type.Unknown(),
      rest: {
        method: "GET",
        path: "/tickets/{id}/attachments/{attachmentId}",
        download: true,
        problems: [416],
      },
    }),
    deleteAttachment: action({
      summary: "Delete an attachment, for its author and staff",
      access: "user",
      worksWhenRetired: true,
      params: { id: Id, attachmentId: Id },
      rest: {
        method: "DELETE",
        path: "/tickets/{id}/attachments/{attachmentId}",
        status: 204,
      },
    }),
    openFile: defineLinkDownload("an attachment", "/ticket-files/{token}"),
    createComment: action({
      summary: "Comment on a ticket. `internal` comments are for staff only",
      access: "user",
      params: {
        id: Id,
        body: Description,
        visibility: Type.Optional(VisibilitySchema),
        isEmergency,
        toFormerReporter,
        keepMerged: IgnoredFlag,
      },
      result: CommentSchema,
      rest: creation("/tickets/{id}/comments", "/tickets/{id}/comments", {
        dangerIn: ["body"],
      }),
    }),
    listComments: action({
      summary:
        "List the comments of a ticket, newest first. Those who work on it also get the comments of its duplicates",
      access: "user",
      params: { id: Id, ...pagingParams },
      result: pageOf(CommentSchema),
      rest: { method: "GET", path: "/tickets/{id}/comments" },
    }),
    listHistory: action({
      summary: "List the changes of a ticket with author and reason, newest first",
      access: "user",
      params: { id: Id, ...pagingParams },
      result: pageOf(HistorySchema),
      rest: { method: "GET", path: "/tickets/{id}/history" },
    }),
    getVisit: action({
      summary: "Show which provider comes for a ticket, and when",
      access: "user",
      params: { id: Id },
      result: Type.Object({
        visit: nullable(VisitSchema),
        incomplete: Type.Optional(
          Type.Boolean({
            description:
              "True if the marketplace was unavailable, so that the visit is unknown.",
          }),
        ),
      }),
      rest: { method: "GET", path: "/tickets/{id}/visit" },
    }),
    brief: action({
      summary:
        "Return what an e-mail says about a ticket, and about one of its public comments",
      access: "internal",
      params: { id: Id, commentId: Type.Optional(Id) },
      result: Type.Object({
        title: Type.String(),
        place: Type.String(),
        priority: PrioritySchema,
        solveBy: Time,
        deferUntil: nullable(Time),
        closesAt: nullable(Time),
        description: AuthoredText,
        comment: AuthoredText,
      }),
    }),
    listPhotos: action({
      summary:
        "Return links to a ticket's photos, for a provider who is asked for an offer",
      access: "internal",
      params: byId,
      result: PhotoLinksSchema,
    }),
    thread: action({
      summary:
        "Return the parts of a ticket that everybody who sees it may read, without internal comments",
      access: "internal",
      params: byId,
      result: Type.Object({
        revision: Type.Integer(),
        buildingId: Id,
        authorId: nullable(Id),
        title: Type.String(),
        text: Type.String(),
        comments: Type.Array(
          Type.Object({ id: Id, authorId: nullable(Id), text: Type.String() }),
        ),
      }),
    }),
    rate: action({
      summary: "Rate the work once, after the ticket is resolved",
      access: "user",
      params: { id: Id, rating: Type.Integer({ minimum: 1, maximum: 5 }) },
      result: TicketSchema,
      rest: command("/tickets/{id}/rating"),
    }),
    listHoldings: listHoldingsAction,
    exportPerson: exportPerson({
      tickets: Type.Array(TicketSchema),
      comments: Type.Array(CommentSchema),
      replies: Type.Array(CommentSchema),
      history: Type.Array(Type.Object({ ticketId: Id, ...HistorySchema.properties })),
      attachments: Type.Array(
        Type.Object({
          ...Type.Pick(AttachmentSchema, ["id", "ticketId", "name", "type", "bytes"])
            .properties,
          url: ExportedFileUrl,
        }),
      ),
      views: Type.Array(Type.Object({ name: Type.String(), filter: FilterSchema })),
    }),
    transition: action({
      summary:
        "Change the status of a ticket. `resolved` requires a resolution, `deferred` requires deferUntil, `cancelled` and reopening require a reason. `isEmergency` counts only for `open`, and for a reporter's `cancelled`",
      access: "user",
      params: { id: Id, ...statusChangeParams, isEmergency, keepDangerOpen: IgnoredFlag },
      result: TicketSchema,
      rest: { ...command("/tickets/{id}/transitions"), dangerIn: ["reason"] },
    }),
  },
});

declare module "#shared/contract" {
  interface EventTypes extends EventsOf<typeof tickets> {}
  interface ActionTypes extends ActionsOf<typeof tickets> {}
}
