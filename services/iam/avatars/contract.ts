/** Declares the actions for profile pictures. */
import Type from "typebox";
import { action } from "#shared/contract";
import { Id } from "#shared/fields";
import { linkParams, Sha256 } from "#shared/files/file-links";

const Url = Type.String({
  description:
    "A path on this server that serves the picture. It works for 15 minutes, and needs no access token.",
});

export const avatarActions = {
  putAvatar: action({
    summary:
      "Set the caller's profile picture, visible to people in the same building. It is cropped to a square of 256 pixels",
    access: "user",
    params: {
      name: Type.Optional(Type.String({ maxLength: 200 })),
      sha256: Sha256,
    },
    result: Type.Object({ url: Url }),
    rest: {
      method: "PUT",
      path: "/users/me/avatar",
      query: ["name"],
      upload: { maxBytes: 10 * 1024 * 1024 },
      perMinute: 10,
    },
  }),
  deleteAvatar: action({
    summary: "Delete the caller's profile picture",
    access: "user",
    params: {},
    rest: { method: "DELETE", path: "/users/me/avatar", status: 204 },
  }),
  linkAvatars: action({
    summary:
      "Return links to profile pictures of people in the caller's buildings. People without a picture, and others, are omitted",
    access: "user",
    params: {
      userIds: Type.Array(Id, { minItems: 1, maxItems: 100, uniqueItems: true }),
    },
    result: Type.Object({ items: Type.Array(Type.Object({ userId: Id, url: Url })) }),
    rest: { method: "POST", path: "/avatar-links" },
  }),
  openAvatar: action({
    summary: "Download a profile picture by its link, which works for 15 minutes",
    access: "public",
    params: linkParams,
    result: Type.Unknown(),
    rest: { method: "GET", path: "/avatars/{token}", download: true },
  }),
};
