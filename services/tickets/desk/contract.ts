/** The actions of the ticket desk, where staff list, count, export, merge and bulk-edit tickets. */

import Type from "typebox";
import { pageOf, pagingParams, syncParams } from "#backbone/contracts";
import { action } from "#shared/contract";
import { byId, command, creation, Id, nullable, Time } from "#shared/fields";
import { coverParams } from "#shared/files/file-links";
import { csvHeaders, csvParams } from "#shared/text/spreadsheet";
import {
  DuplicateSchema,
  dangerIds,
  Reason,
  statusChangeParams,
  TicketSchema,
} from "../schemas.ts";
import {
  ActiveCountsSchema,
  ActivitySchema,
  filterParams,
  OutcomeSchema,
  RelatedSchema,
  SortSchema,
  TotalsSchema,
  ViewSchema,
  viewParams,
} from "./schemas.ts";

const ids = Type.Array(Id, { minItems: 1, maxItems: 100, uniqueItems: true });
const optionalViewParams = Type.Partial(Type.Object(viewParams)).properties;
const listParams = { buildingId: Type.Optional(Id), ...filterParams };

export const deskActions = {
  list: action({
    summary:
      "List the caller's tickets; staff also see those of their buildings. Duplicates are omitted",
    access: "user",
    params: {
      ...listParams,
      own: Type.Optional(
        Type.Boolean({
          description:
            "If true, only the tickets whose reporter is the calling user are listed.",
        }),
      ),
      duplicates: Type.Optional(
        Type.Boolean({
          description:
            "If true, staff get each ticket together with the duplicates that were merged into it.",
        }),
      ),
      danger: Type.Optional(
        Type.Boolean({
          description:
            "If true, only tickets that have a `danger` and are open or in progress are listed. If false, all other tickets are listed.",
        }),
      ),
      visit: Type.Optional(
        Type.Boolean({ description: "Filters by whether the ticket has a `visitAt`." }),
      ),
      number: Type.Optional(
        Type.Integer({
          minimum: 1,
          maximum: 999_999_999,
          description: "Only tickets with exactly this number.",
        }),
      ),
      ...coverParams,
      ...syncParams,
      sort: Type.Optional(SortSchema),
      ...pagingParams,
    },
    result: pageOf(TicketSchema),
    rest: { method: "GET", path: "/tickets" },
  }),
  findByNumber: action({
    summary: "Find the caller's tickets with this number, including duplicates",
    access: "staff",
    params: { number: Type.Integer({ minimum: 1 }), ...pagingParams },
    result: pageOf(TicketSchema),
  }),
  totals: action({
    summary: "Count the tickets that match the filters, by status, priority and category",
    access: "user",
    params: listParams,
    result: TotalsSchema,
    rest: { method: "GET", path: "/tickets/totals" },
  }),
  countActive: action({
    summary: "Count the tickets that are open or in progress in each of these buildings",
    access: "internal",
    params: { buildingIds: ids },
    result: Type.Object({ items: Type.Array(ActiveCountsSchema) }),
  }),
  getActivity: action({
    summary: "Count the tickets of a building that were opened and ended in some weeks",
    access: "internal",
    params: {
      buildingId: Id,
      bounds: Type.Array(Time, {
        minItems: 2,
        maxItems: 60,
        description: "The start of each week, and the end of the last.",
      }),
    },
    result: ActivitySchema,
  }),
  exportCsv: action({
    summary:
      "Export the first 10,000 tickets of a building that match the filters as CSV, for its staff",
    access: "staff",
    params: {
      ...listParams,
      buildingId: Id,
      duplicates: Type.Optional(
        Type.Boolean({
          description:
            "By default, each duplicate has its own row, with its main ticket's number in `mergedInto`. If false, duplicates are left out.",
        }),
      ),
      sort: Type.Optional(SortSchema),
      ...csvParams,
    },
    result: Type.Object({ csv: Type.String(), omitted: Type.Optional(Type.Integer()) }),
    rest: {
      method: "GET",
      path: "/tickets/export",
      headers: csvHeaders,
      perMinute: 6,
      file: { type: "text/csv", field: "csv", name: "tickets.csv" },
    },
  }),
  assignMany: action({
    summary:
      "Assign up to 100 tickets. Those that can't be assigned are returned with a reason",
    access: "staff",
    params: { ids, assigneeId: nullable(Id), reason: Type.Optional(Reason) },
    result: OutcomeSchema,
    rest: command("/tickets/assign"),
  }),
  transitionMany: action({
    summary:
      "Change the status of up to 100 tickets. Those that can't be changed are returned with a reason",
    access: "staff",
    params: { ids, ...statusChangeParams, dangerIds },
    result: OutcomeSchema,
    rest: command("/tickets/transitions"),
  }),
  merge: action({
    summary:
      "Merge duplicates into this ticket, which gets their highest priority, earliest deadline and danger. The duplicates follow its status and are left out of the staff's ticket list, until their own status is changed",
    access: "staff",
    params: {
      id: Id,
      duplicateIds: Type.Array(Id, { minItems: 1, maxItems: 50, uniqueItems: true }),
      resolveDuplicates: Type.Optional(
        Type.Boolean({
          description:
            "Says what happens if this ticket is resolved, and a duplicate is not. If true, the duplicate is resolved too, unless it has a danger. If false, this ticket is reopened.",
        }),
      ),
    },
    result: TicketSchema,
    rest: command("/tickets/{id}/merge"),
  }),
  listDuplicates: action({
    summary: "List the duplicates that were merged into a ticket",
    access: "staff",
    params: byId,
    result: Type.Object({
      items: Type.Array(DuplicateSchema, {
        description: "The duplicates, sorted by ticket number.",
      }),
    }),
    rest: { method: "GET", path: "/tickets/{id}/duplicates" },
  }),
  listIncidentTickets: action({
    summary: "List the tickets that are linked to an incident",
    access: "staff",
    params: byId,
    result: RelatedSchema,
    rest: { method: "GET", path: "/incidents/{id}/tickets" },
  }),
  createView: action({
    summary:
      "Create a view, which saves ticket filters under a name, for the caller or for all staff of a building",
    access: "staff",
    worksWhenRetired: true,
    params: { ...optionalViewParams, name: viewParams.name },
    result: ViewSchema,
    rest: creation("/ticket-views", "/ticket-views"),
  }),
  listViews: action({
    summary: "List the caller's and shared views with their numbers of tickets",
    access: "staff",
    params: pagingParams,
    result: pageOf(ViewSchema),
    rest: { method: "GET", path: "/ticket-views" },
  }),
  updateView: action({
    summary: "Change one of the caller's views",
    access: "staff",
    worksWhenRetired: true,
    params: { id: Id, ...optionalViewParams },
    result: ViewSchema,
    rest: { method: "PATCH", path: "/ticket-views/{id}" },
  }),
  deleteView: action({
    summary: "Delete one of the caller's views",
    access: "staff",
    worksWhenRetired: true,
    params: byId,
    rest: { method: "DELETE", path: "/ticket-views/{id}", status: 204 },
  }),
};
