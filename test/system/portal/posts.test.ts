/** Tests changing a post's pictures, hiding a post, and announcing to a staircase in the portal. */
import { expect, it } from "@jest/globals";
import { PNG } from "#harness/product";
import { describeInChromium } from "../../support/fixtures/pages.ts";
import { setUpPortal } from "../../support/fixtures/portal.ts";
import {
  button,
  fill,
  inDialog,
  sees,
  submitDialog,
} from "../../support/fixtures/portal-steps.ts";

const { rest, admin, manager, buildingId, unitId, logIn } = await setUpPortal();
const ann = await rest.newPerson(admin, "Ann");
await rest.moveIn(ann, manager, unitId);
await rest.settled();

const write = async (title) =>
  `/posts/${(await rest.ok(201, rest.as(ann).post("/posts", { title, body: "Look." }))).body.id}`;

describeInChromium("posts", () => {
  it("an author replaces a post's picture", async () => {
    const path = await write("A lamp");
    const page = await logIn(ann, `/app${path}`);
    async function addPhoto(name) {
      await button(page, "Edit").click();
      await page
        .getByLabel("Add photos")
        .setInputFiles({ name, mimeType: "image/png", buffer: PNG });
      await submitDialog(page);
    }
    await addPhoto("wrong.png");
    await inDialog(page, "Delete the attachment");
    await addPhoto("right.png");
    expect((await rest.as(ann).get(path)).body.files).toMatchObject([
      { name: expect.stringContaining("right") },
    ]);
  });

  it("the author reads why her post is hidden, and the manager allows it again", async () => {
    const path = await write("Fools");
    await rest.ok(201, rest.as(manager).post(`${path}/flags`, { reason: "spam" }));
    const office = await logIn(manager, "/app/moderation");
    await inDialog(office, "Hide", { "Note for the author": "No insults, please." });
    const author = await logIn(ann, `/app${path}`);
    await sees(author, "The management has hidden this.");
    await sees(author, "No insults, please.");
    await office.goto(`${rest.url}/app${path}`);
    await button(office, "Allow").click();
    await author.getByLabel("Your comment").waitFor();
  });

  it("a manager sees a reported message that is only a photo", async () => {
    const bob = await rest.newPerson(admin, "Bob");
    await rest.moveIn(bob, manager, unitId);
    await rest.settled();
    const chat = { buildingId, participantIds: [bob.id] };
    const path = `/conversations/${(await rest.as(ann).post("/conversations", chat)).body.id}`;
    const file = await rest.as(ann).call("POST", "/files?name=a.png", PNG);
    const { body } = await rest.ok(
      201,
      rest.as(ann).post(`${path}/messages`, { fileIds: [file.body.id] }),
    );
    await rest.ok(
      201,
      rest.as(bob).post(`/messages/${body.id}/flags`, { reason: "spam" }),
    );
    const office = await logIn(manager, "/app/moderation");
    await office.locator("blockquote img").waitFor();
  });

  it("caretakers are preselected for a whole staircase, and not for one flat", async () => {
    for (const name of ["B 1", "B 2"])
      await rest.ok(
        201,
        rest.as(manager).post(`/buildings/${buildingId}/units`, { name }),
      );
    const page = await logIn(manager, "/app/posts/announce");
    await fill(page, { Title: "No water", Text: "On Friday." });
    await page.getByLabel("Only for one staircase").check();
    await page.getByLabel("B 1").check();
    expect(await page.getByLabel("Caretakers see this too").isChecked()).toBe(false);
    await button(page, "All in B").click();
    await page.locator("[name=caretakers]:checked").waitFor();
    await button(page, "Publish").click();
    await sees(page, "For 2 flats · Caretakers see this too");
  });
});
