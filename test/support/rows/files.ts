/** Rows of the authorization matrix: files of content and of tickets. */

import type { MatrixFixture } from "#harness/matrix";
import { PNG } from "#harness/product";
import { type Asked, MANAGER, NEIGHBOUR, type Outcomes, type Row, SELF } from "./row.ts";

const OWN: Outcomes = { ok: ["residentA"], others: 404 };

const file = async ({ as }: MatrixFixture): Promise<{ id: string; url: string }> =>
  (await as("residentA").call("POST", "/files?name=a.png", PNG)).body;
const attachment = async ({ as, unitId }: MatrixFixture): Promise<Asked> => {
  const sent = { unitId, category: "other", title: "A tap", description: "It drips." };
  const { id } = (await as("residentA").post("/tickets", sent)).body;
  const { body } = await as("residentA").call(
    "POST",
    `/tickets/${id}/attachments?name=a.png`,
    PNG,
  );
  return { id, attachmentId: body.id, token: tokenOf(body) };
};
const tokenOf = ({ url }: { url: string }): string | undefined => url.split("/").at(-1);

/** House rules, with the link to their file. */
const rules = async ({ as, buildingId }: MatrixFixture): Promise<Asked> => {
  const path = `/buildings/${buildingId}/documents?title=Rules&kind=house_rules&tell=false&name=a.png`;
  const { body } = await as("managerA").call("POST", path, PNG);
  return { id: body.id, token: tokenOf(body.file), title: "House rules" };
};

export const fileRows: Record<string, Row> = {
  "community.createFile": { gets: SELF, asks: () => ({ name: "a.png", file: PNG }) },
  "community.linkFiles": {
    gets: SELF,
    asks: async (house) => ({ ids: [(await file(house)).id] }),
  },
  "community.deleteFile": {
    gets: OWN,
    asks: async (house) => ({ id: (await file(house)).id }),
  },
  "community.openFile": {
    gets: "public",
    asks: async (house) => ({ token: tokenOf(await file(house)) }),
  },
  "iam.putAvatar": { gets: SELF, asks: () => ({ name: "me.png", file: PNG }) },
  "iam.deleteAvatar": { gets: SELF },
  "iam.linkAvatars": {
    gets: SELF,
    asks: ({ residentId }) => ({ userIds: [residentId] }),
  },
  "iam.openAvatar": {
    gets: "public",
    asks: async ({ as }) => ({
      token: tokenOf((await as("residentA").call("PUT", "/users/me/avatar", PNG)).body),
    }),
  },
  "residency.createDocument": {
    gets: MANAGER,
    asks: ({ buildingId: id }) => ({
      id,
      title: "Plan",
      kind: "other",
      tell: false,
      name: "a.png",
      file: PNG,
    }),
  },
  "residency.listDocuments": { gets: NEIGHBOUR, asks: ({ buildingId: id }) => ({ id }) },
  "residency.getDocument": { gets: NEIGHBOUR, asks: rules },
  "residency.listDocumentRevisions": { gets: NEIGHBOUR, asks: rules },
  "residency.updateDocument": { gets: MANAGER, asks: rules },
  "residency.reviseDocument": {
    gets: MANAGER,
    asks: async (house) => ({ ...(await rules(house)), name: "b.png", file: PNG }),
  },
  "residency.deleteDocument": { gets: MANAGER, asks: rules },
  "residency.openFile": { gets: "public", asks: rules },
  "tickets.deleteAttachment": {
    gets: { ok: ["residentA", "staffA", "managerA", "admin"], others: 404 },
    asks: attachment,
  },
  "tickets.openFile": { gets: "public", asks: attachment },
};
