import Type from "typebox";
import { pageOf, pagingParams, syncParams } from "#backbone/contracts";
import { type ActionsOf, action, defineContract, type EventsOf } from "#shared/contract";
import {
  byId,
  command,
  creation,
  described,
  exportPerson,
  Id,
  nullable,
  text,
} from "#shared/fields";
import { buildingActions } from "./buildings/contract.ts";
import { contactActions } from "./contacts/contract.ts";
import { events } from "./contract-events.ts";
import { internalActions } from "./contract-internal.ts";
import { documentActions } from "./documents/contract.ts";
import { BuildingDocumentSchema, DocumentRevisionSchema } from "./documents/schemas.ts";
import { AnsweredFor, leavingActions } from "./leaving/contract.ts";
import { partnerActions } from "./partners/contract.ts";
import { HouseholdSchema, peopleActions } from "./residencies/contract.ts";
import { retirementActions } from "./retirement/contract.ts";
import { saleActions } from "./sales/contract.ts";
import {
  BuildingSchema,
  CodeSchema,
  ContactSchema,
  Day,
  FirstDay,
  LastDay,
  Name,
  RelationSchema,
  ResidencySchema,
  ResidencyStatusSchema,
  stayParams,
  UnitSchema,
} from "./schemas.ts";
import { residencyStates } from "./states.ts";
import { timeZoneActions } from "./time-zone/contract.ts";

const Reason = text(500);

const OfferSchema = Type.Object({
  unitId: Id,
  unitName: Type.String(),
  buildingId: Id,
  buildingName: Type.String(),
  relation: RelationSchema,
  from: nullable(FirstDay),
  to: nullable(LastDay),
});

const byIdWithReason = { id: Id, reason: Reason };

const listedDetails = {
  name: nullable(Type.String()),
  email: nullable(Type.String()),
  phone: nullable(Type.String()),
  formerNames: Type.Optional(Type.Array(Type.String())),
};

export const residency = defineContract({
  service: "residency",
  summary: "Buildings, units and their residents.",
  processing: {
    purpose: "Residents get access to their unit and building.",
    afterDeletion:
      "An owner's or tenant's name, flat and dates stay on the contact list, without their e-mail address and phone number, until a manager deletes the entry. A retired flat keeps these entries. Apart from that, only the fact that somebody lived in a unit stays, with the dates but without the name.",
    expires: {
      tries: { what: "wrong join codes", period: "15 minutes" },
      removals: {
        what: "the contact list of a removed flat, so that the removal can be undone",
        period: "30 days",
      },
    },
  },
  schemas: {
    Building: BuildingSchema,
    Unit: UnitSchema,
    UnitCode: CodeSchema,
    Residency: ResidencySchema,
    UnitContact: ContactSchema,
    Household: HouseholdSchema,
    BuildingDocument: BuildingDocumentSchema,
    DocumentRevision: DocumentRevisionSchema,
  },
  events,
  whilePaused:
    "People who verify their address are not linked to their units, and deleted accounts keep their residencies.",
  consumes: ["user.deleted", "user.email_verified", "user.role_changed"],
  states: { "a residency": residencyStates },
  actions: {
    ...buildingActions,
    ...contactActions,
    ...peopleActions,
    ...partnerActions,
    ...saleActions,
    ...retirementActions,
    ...timeZoneActions,
    ...documentActions,
    claim: action({
      summary:
        "Claim a unit. A code, or a verified address on the contact list, verifies the claim immediately; otherwise a manager decides",
      access: "user",
      params: {
        code: Type.Optional(
          Type.String({
            minLength: 4,
            maxLength: 40,
            examples: ["K7QM2-9XWPT"],
            description:
              "A code from a manager. It identifies the unit, so no `unitId` is needed.",
          }),
        ),
        unitId: Type.Optional(Id),
        buildingId: Type.Optional(
          described(
            Id,
            "The building to join, for a newcomer who has no code. Send it together with `unitName`.",
          ),
        ),
        unitName: Type.Optional(Name),
        relation: Type.Optional(RelationSchema),
      },
      result: ResidencySchema,
      rest: creation("/residencies", "/residencies/{id}", { perMinute: 60 }),
    }),
    listResidencies: action({
      summary:
        "List the caller's residencies, or with buildingId those of a building that the caller manages. An API key gets those of its buildings",
      access: "user",
      params: {
        buildingId: Type.Optional(Id),
        unitId: Type.Optional(Id),
        status: Type.Optional(ResidencyStatusSchema),
        withPartnerRequest: Type.Optional(
          Type.Boolean({
            description: "If true, only residencies with a `partnerRequest` are listed.",
          }),
        ),
        ...syncParams,
        ...pagingParams,
      },
      result: pageOf(ResidencySchema),
      rest: { method: "GET", path: "/residencies" },
    }),
    listOffers: action({
      summary:
        "List the units for which the caller's verified address is on the contact list; claim them by unitId",
      access: "user",
      params: pagingParams,
      result: pageOf(OfferSchema),
      rest: { method: "GET", path: "/residencies/offers" },
    }),
    updateResidency: action({
      summary:
        "Change the dates of a residency, or whether the resident owns or rents the unit. An ended residency whose last day is corrected to one that has not passed is replaced by a new one",
      access: "manager",
      params: { id: Id, relation: Type.Optional(RelationSchema), ...stayParams },
      result: ResidencySchema,
      rest: { method: "PATCH", path: "/residencies/{id}" },
    }),
    addResident: action({
      summary:
        "Add a residency for somebody who already belongs to the building. Invite others through the contact list",
      access: "manager",
      params: { id: Id, userId: Id, relation: RelationSchema, ...stayParams },
      result: ResidencySchema,
      rest: creation("/units/{id}/residents", "/residencies/{id}"),
    }),
    moveResident: action({
      summary: "Move a resident to another unit of the building, now or on a given day",
      access: "manager",
      params: {
        id: Id,
        unitId: Id,
        on: Type.Optional(Day("The day of the move.")),
        answeredFor: AnsweredFor,
      },
      result: ResidencySchema,
      rest: command("/residencies/{id}/move"),
    }),
    getResidency: action({
      summary: "Show a residency",
      access: "user",
      params: byId,
      result: ResidencySchema,
      rest: { method: "GET", path: "/residencies/{id}" },
    }),
    verifyResidency: action({
      summary: "Verify a pending residency, from now or from a later day",
      access: "manager",
      params: { id: Id, ...stayParams },
      result: ResidencySchema,
      rest: command("/residencies/{id}/verify"),
    }),
    rejectResidency: action({
      summary: "Reject a pending residency",
      access: "manager",
      worksWhenRetired: true,
      params: byIdWithReason,
      result: ResidencySchema,
      rest: command("/residencies/{id}/reject"),
    }),
    revokeResidency: action({
      summary:
        "Revoke a verified residency. The invitations that the resident has asked for, and their terms as deputy, end too",
      access: "manager",
      worksWhenRetired: true,
      params: { ...byIdWithReason, answeredFor: AnsweredFor },
      result: ResidencySchema,
      rest: command("/residencies/{id}/revoke"),
    }),
    endResidency: action({
      summary:
        "End a residency, now or at the end of a given day, or withdraw a claim that is not decided yet",
      access: "user",
      worksWhenRetired: true,
      params: { id: Id, on: Type.Optional(LastDay), answeredFor: AnsweredFor },
      result: ResidencySchema,
      rest: command("/residencies/{id}/end"),
    }),
    ...leavingActions,
    ...internalActions,
    exportPerson: exportPerson({
      residencies: Type.Array(ResidencySchema),
      contacts: Type.Array(ContactSchema),
      formerContacts: Type.Optional(
        Type.Array(Type.Object({ residencyId: Id, ...listedDetails }), {
          description: "How the person was listed when each residency ended.",
        }),
      ),
      formerStays: Type.Optional(
        Type.Array(
          Type.Object({
            unitId: Id,
            ...listedDetails,
            relation: RelationSchema,
            ...stayParams,
          }),
          { description: "The stays of the person's deleted contacts." },
        ),
      ),
    }),
  },
});

declare module "#shared/contract" {
  interface EventTypes extends EventsOf<typeof residency> {}
  interface ActionTypes extends ActionsOf<typeof residency> {}
}

export { FoundHouseholdsSchema } from "./residencies/contract.ts";
