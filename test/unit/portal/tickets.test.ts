/** Tests the portal's ticket timeline, and finding a phone number in a contact line. */
import { expect, it } from "@jest/globals";
import { findPhoneNumber } from "../../../portal/start/phone-number.ts";
import { listEntries } from "../../../portal/tickets/entries.ts";

it.each([
  ["Linden Ltd, +49 30 901820", "+4930901820"],
  ["Tel. +49 (0)30 / 90 18 20", "+4930901820"],
  ["Main Street 12, 10115 Berlin, 030 901820-12", "03090182012"],
  ["030 901820 9-17 Uhr", "030901820"],
  ["Mon–Fri 08:00–16:30, (555) 123-4567", "5551234567"],
  ["office@example.com, 10115 Berlin, 8.00 - 16.00", undefined],
])("the contact line “%s” gives the phone number %s", (contact, number) => {
  expect(findPhoneNumber(contact)).toBe(number);
});

const at = (minute: number) => new Date(Date.UTC(2027, 2, 2, 9, minute)).toISOString();
const ticket = {
  id: "t",
  createdAt: at(0),
  reporterId: "ann",
  reporterName: "Ann",
  description: "It drips.",
};
const photo = (id: string, minute: number) => ({
  id,
  ticketId: "t",
  createdAt: at(minute),
  uploaderId: "ann",
  uploaderName: "Ann",
});
const change = (minute: number, reason: string | null, fields: object) => ({
  id: `h${minute}`,
  at: at(minute),
  actorId: "carl",
  actorName: "Carl",
  reason,
  changes: Object.entries(fields).map(([field, to]) => ({ field, from: null, to })),
});

it("shows a photo with its uploader's comment that is closest in time, or else as a separate timeline entry", () => {
  const comments = [
    { id: "c", ticketId: "t", createdAt: at(10), authorId: "ann", body: "Look." },
  ];
  const photos = [photo("late", 30), photo("second", 9), photo("first", 1)];
  expect(listEntries(ticket, { comments, photos, history: [] }, false)).toMatchObject([
    { body: "It drips.", photos: [{ id: "first" }] },
    { body: "Look.", photos: [{ id: "second" }] },
    { body: "", photos: [{ id: "late" }] },
  ]);
});

it("shows a photo below the question that it answers, even if its uploader has written just before", () => {
  const comments = [
    {
      id: "c",
      ticketId: "t",
      createdAt: at(1),
      authorId: "carl",
      body: "A photo, please.",
    },
  ];
  const photos = [photo("answer", 2)];
  expect(listEntries(ticket, { comments, photos, history: [] }, false)).toMatchObject([
    { body: "It drips.", photos: [] },
    { body: "A photo, please." },
    { body: "", photos: [{ id: "answer" }] },
  ]);
});

it("shows a resident the assignee and the resolution, but neither the priority nor the reason for an assignment", () => {
  const history = [
    change(3, null, { status: "resolved", resolution: "A new seal.", visitAt: null }),
    change(2, null, { priority: "low" }),
    change(1, "She is difficult.", { assignee: "Carl" }),
  ];
  const list = (isStaff: boolean) =>
    listEntries(ticket, { comments: [], photos: [], history }, isStaff)
      .slice(1)
      .map(({ body, changes }) => [body, ...changes.map(({ field }) => field)]);
  expect(list(false)).toEqual([
    ["", "assignee"],
    ["A new seal.", "status"],
  ]);
  expect(list(true)).toEqual([
    ["She is difficult.", "assignee"],
    ["", "priority"],
    ["A new seal.", "status"],
  ]);
});
