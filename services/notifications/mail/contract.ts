/** Actions for a building's branding in e-mails, and previews of all messages. */

import Type from "typebox";
import { action } from "#shared/contract";
import { byId, Id, line, nullable, oneOf } from "#shared/fields";
import { Sha256 } from "#shared/files/file-links";
import { LANGUAGE_CODES } from "#shared/languages";
import { Page } from "../schemas.ts";

const AppearanceSchema = Type.Object({
  buildingId: Id,
  senderName: nullable(
    Type.String({
      description:
        "The sender name of the building's e-mails. If it is null, the platform's name is used.",
    }),
  ),
  hasLogo: Type.Boolean(),
  version: Type.Integer({
    description: "The number of changes so far. It is 0 if nothing has been set yet.",
  }),
});
const path = "/buildings/{id}/mail-appearance";

export const mailActions = {
  getAppearance: action({
    summary: "Show the sender name and logo of a building's e-mails",
    access: "manager",
    params: byId,
    result: AppearanceSchema,
    rest: { method: "GET", path },
  }),
  putAppearance: action({
    summary:
      "Set the sender name of a building's e-mails; the address remains the platform's",
    access: "manager",
    params: { id: Id, senderName: nullable(line(60)) },
    result: AppearanceSchema,
    rest: { method: "PUT", path },
  }),
  putLogo: action({
    summary: "Set the logo of a building's e-mails; it is reduced to its display size",
    access: "manager",
    params: {
      id: Id,
      name: Type.Optional(Type.String({ maxLength: 200 })),
      sha256: Sha256,
    },
    result: AppearanceSchema,
    rest: {
      method: "PUT",
      path: `${path}/logo`,
      query: ["name"],
      upload: { maxBytes: 2 * 1024 * 1024 },
      perMinute: 10,
      problems: [413, 415],
    },
  }),
  deleteLogo: action({
    summary: "Delete the logo of a building's e-mails",
    access: "manager",
    params: byId,
    rest: { method: "DELETE", path: `${path}/logo`, status: 204 },
  }),
  showPreviews: action({
    summary: "Show every message in one language, for the page /docs/mails",
    access: "internal",
    params: { locale: oneOf(...LANGUAGE_CODES) },
    result: Page,
  }),
};
