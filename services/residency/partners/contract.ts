/** Declares the actions with which a resident asks for a partner to be added, and a manager decides. */
import { action } from "#shared/contract";
import { byId, command, described, Email, Id } from "#shared/fields";
import { PersonName, ResidencySchema } from "../schemas.ts";

const path = "/residencies/{id}/partner-request";

export const partnerActions = {
  requestPartner: action({
    summary:
      "Ask the managers to add somebody who lives with the caller. It grants no access",
    access: "user",
    params: { id: Id, name: PersonName, email: Email },
    result: ResidencySchema,
    rest: { ...command(path), perMinute: 6 },
  }),
  confirmPartner: action({
    summary: "Confirm a resident's request: the person is listed as family, and invited",
    access: "manager",
    params: {
      id: Id,
      email: described(Email, "The address that the manager has checked."),
    },
    result: ResidencySchema,
    rest: command(`${path}/confirm`),
  }),
  dropPartnerRequest: action({
    summary: "Withdraw the caller's request for a partner, or reject it as a manager",
    access: "user",
    worksWhenRetired: true,
    params: byId,
    rest: { method: "DELETE", path, status: 204 },
  }),
};
