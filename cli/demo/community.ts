/** Creates announcements, documents, posts with comments, a spam report and a conversation in the demo building. */

import { drawPdf } from "#shared/documents/pdf";
import type { Account } from "./client.ts";
import type { DemoContext } from "./context.ts";
import { renderPicture } from "./drawings.ts";
import { waitForValue } from "./retry.ts";

const HOUSE_RULES = `House rules

1. Quiet hours are from 22:00 to 6:00, and all day on Sundays.
2. The laundry is open from 7:00 to 21:00. Clean the filter after use.
3. Bikes belong in the cellar, with a name on them. Stairs and exits stay free.
4. Waste: paper in the blue bin, packaging in the yellow one, the rest in the grey one. Large items are fetched on request.
5. Pets are welcome. Dogs are on the lead in the courtyard.
6. Barbecues on balconies: electric ones only.`;

const WORK_PLAN = `Work on the pipes

9:00 The water is turned off.
13:00 The water is back. Let it run until it is clear.`;

const buildPdf = (title: string, text: string) =>
  drawPdf({ title, language: "en" }, (sheet) => {
    sheet.addPage().font("regular").text(text);
  });

export async function seedCommunity({
  manager,
  staff,
  resident,
  neighbour,
  buildingId,
}: DemoContext): Promise<void> {
  const createPost = (account: Account, fields: object): Promise<{ id: string }> =>
    account.call("POST", "/posts", { buildingId, ...fields });
  const comment = (account: Account, { id }: { id: string }, fields: object) =>
    account.call("POST", `/posts/${id}/comments`, fields);
  const upload = async (account: Account, name: string): Promise<string[]> => [
    (await account.call("POST", `/files?name=${name}.png`, await renderPicture(name))).id,
  ];
  await manager.call("PUT", "/users/me/avatar", await renderPicture("mara"));
  await resident.call("PUT", "/users/me/avatar", await renderPicture("rita"));
  const plan = await manager.call(
    "POST",
    "/files?name=work-plan.pdf",
    await buildPdf("Work plan", WORK_PLAN),
  );
  await createPost(manager, {
    kind: "announcement",
    fileIds: [plan.id],
    public: true,
    title: "Water is turned off on Thursday",
    body: "The pipes in the cellar are replaced on Thursday between 9:00 and 13:00. Please keep some water ready.",
  });
  await createPost(manager, {
    audience: { type: "role", roles: ["staff"] },
    title: "Keys of the party room",
    body: "The second key hangs in the office now.",
  });
  const rules = await buildPdf("House rules", HOUSE_RULES);
  const documentQuery = "title=House%20rules&kind=house_rules&name=rules.pdf";
  await manager.call(
    "POST",
    `/buildings/${buildingId}/documents?${documentQuery}`,
    rules,
  );
  // Waits until the member directory lists the four demo users. The directory is filled from events, so it lags behind.
  await waitForValue("The directory", async () => {
    const { items } = await manager.call(
      "GET",
      `/members?buildingId=${buildingId}&limit=100`,
    );
    return items.length >= 4 ? items : undefined;
  });
  const bikes = await createPost(resident, {
    title: "Bikes in the cellar",
    body: "Six bikes without a name stand in front of the laundry. Whose are they?",
    fileIds: await upload(resident, "bikes"),
  });
  await comment(neighbour, bikes, {
    body: "The red one is mine, I will move it tonight.",
    mentions: [resident.id],
  });
  await comment(staff, bikes, {
    body: "What has no name by the end of the month goes to the attic.",
  });
  const couch = await createPost(neighbour, {
    title: "Couch for sale",
    body: "Like new, 80 euros, call me at any time!!!",
    fileIds: await upload(neighbour, "couch"),
  });
  await resident.call("POST", `/posts/${couch.id}/flags`, {
    reason: "spam",
    note: "Third time this week.",
  });
  const conversation = await resident.call("POST", "/conversations", {
    participantIds: [neighbour.id],
  });
  for (const [account, body] of [
    [resident, "Would you water my plants next week?"],
    [neighbour, "Gladly. Leave the key with me?"],
  ] as const)
    await account.call("POST", `/conversations/${conversation.id}/messages`, { body });
}
