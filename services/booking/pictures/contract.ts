/** Actions for the picture of a resource. */
import Type from "typebox";
import { action } from "#shared/contract";
import { byId, Id } from "#shared/fields";
import { linkParams, Sha256 } from "#shared/files/file-links";
import { ResourceSchema } from "../schemas.ts";

export const pictureActions = {
  putPicture: action({
    summary: "Set the picture of a resource. It is cropped to 640 by 480 pixels",
    access: "manager",
    params: {
      id: Id,
      name: Type.Optional(Type.String({ maxLength: 200 })),
      sha256: Sha256,
    },
    result: ResourceSchema,
    rest: {
      method: "PUT",
      path: "/resources/{id}/picture",
      query: ["name"],
      upload: { maxBytes: 10 * 1024 * 1024 },
      perMinute: 60,
    },
  }),
  deletePicture: action({
    summary: "Delete the picture of a resource",
    access: "manager",
    params: byId,
    rest: { method: "DELETE", path: "/resources/{id}/picture", status: 204 },
  }),
  openPicture: action({
    summary: "Download the picture of a resource by its link, which works for 15 minutes",
    access: "public",
    params: linkParams,
    result: Type.Unknown(),
    rest: { method: "GET", path: "/resource-pictures/{token}", download: true },
  }),
};
