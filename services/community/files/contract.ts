/** Declares the actions for the files of posts, comments and messages. */
import Type from "typebox";
import { action } from "#shared/contract";
import { byId, creation, described, Id, line, Time } from "#shared/fields";
import { defineLinkDownload, linkFields, Sha256 } from "#shared/files/file-links";

/** The list of attached files in a response that contains a post, comment or message. */
export const FilesSchema = Type.Array(
  Type.Object({
    id: Id,
    name: Type.String(),
    type: Type.String({ description: "Media type, detected from the content." }),
    bytes: Type.Integer(),
    description: Type.Optional(
      Type.String({
        description: "What the picture shows. Use it as the alternative text.",
      }),
    ),
  }),
  {
    description:
      "The attached files. To display them, request links with `POST /file-links`.",
  },
);
export const MAX_FILES_PER_TEXT = 10;
/** The `fileIds` parameter of the actions that create a post, comment or message, or edit a post. */
export const FileIds = Type.Optional(
  Type.Array(Id, {
    minItems: 1,
    maxItems: MAX_FILES_PER_TEXT,
    uniqueItems: true,
    description:
      "The ids of the files to attach. Upload each file with `POST /files` first.",
  }),
);

const fileLinkFields = { id: Id, ...linkFields };

export const fileActions = {
  createFile: action({
    summary:
      "Upload a picture, video or PDF of up to 10 MB for a post, comment or message. It is deleted after a day if it is not used",
    access: "user",
    params: {
      name: Type.String({
        format: "file-name",
        minLength: 1,
        maxLength: 200,
        examples: ["photo.jpg"],
      }),
      description: Type.Optional(
        described(line(300), "What the picture shows, for people who can't see it."),
      ),
      sha256: Sha256,
    },
    result: Type.Object({
      ...fileLinkFields,
      name: Type.String(),
      type: Type.String(),
      bytes: Type.Integer(),
      createdAt: Time,
    }),
    rest: creation("/files", "/files/{id}", {
      query: ["name", "description"],
      perMinute: 60,
      upload: { maxBytes: 10 * 1024 * 1024 },
    }),
  }),
  linkFiles: action({
    summary: "Return links to files that the caller may read; others are omitted",
    access: "user",
    params: { ids: Type.Array(Id, { minItems: 1, maxItems: 100, uniqueItems: true }) },
    result: Type.Object({ items: Type.Array(Type.Object(fileLinkFields)) }),
    rest: { method: "POST", path: "/file-links" },
  }),
  deleteFile: action({
    summary:
      "Delete one of the caller's files, also from the text it belongs to. Managers can delete files of posts and comments",
    access: "user",
    worksWhenRetired: true,
    params: byId,
    rest: { method: "DELETE", path: "/files/{id}", status: 204 },
  }),
  openFile: defineLinkDownload("a file", "/shared-files/{token}"),
};
