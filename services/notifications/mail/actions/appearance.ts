/** The actions with which managers set the sender name and logo of their building's e-mails. */
import { Binary } from "mongodb";
import { checkVersion, MalformedUploadError, NotFoundError } from "#backbone/basics";
import { isManagerOf } from "#shared/actor";
import { type ActionContext, implement } from "#shared/domain/implement";
import { LOGO_BOX } from "#shared/files/pictures";
import { resizeInProcess } from "#shared/files/resize-in-process";
import { readAll } from "#shared/files/stream";
import { type AppearanceDoc, appearances } from "../appearance.ts";
import { viewAppearance } from "../building-brand.ts";

type Context = Pick<
  ActionContext<"notifications.getAppearance">,
  "params" | "actor" | "store" | "ifMatch"
>;

const checkManager = ({
  params: { id },
  actor,
}: Pick<Context, "params" | "actor">): void => {
  if (!isManagerOf(actor, id)) throw new NotFoundError("The building");
};

function updateAppearance(
  context: Context,
  applyChange: (current: AppearanceDoc) => AppearanceDoc,
) {
  checkManager(context);
  const { params, store, ifMatch } = context;
  return store.inTransaction(async (tx) => {
    const defaultAppearance = {
      _id: params.id,
      senderName: null,
      version: 0,
      createdAt: tx.now,
      updatedAt: tx.now,
    };
    const current =
      (await appearances(tx).findOne({ _id: params.id })) ?? defaultAppearance;
    checkVersion(current, ifMatch);
    const next = {
      ...applyChange(current),
      version: current.version + 1,
      updatedAt: tx.now,
    };
    const { _id, ...fields } = next;
    const unsetLogo = next.logo === undefined && { $unset: { logo: "" as const } };
    await appearances(tx).updateOne(
      { _id },
      { $set: fields, ...unsetLogo },
      { upsert: true },
    );
    return viewAppearance(_id, next);
  });
}

export const getAppearance = implement("notifications.getAppearance", async (context) => {
  checkManager(context);
  const { id } = context.params;
  return viewAppearance(id, await context.deps.read.appearance(id));
});

export const putAppearance = implement("notifications.putAppearance", (context) =>
  updateAppearance(context, (current) => ({
    ...current,
    senderName: context.params.senderName,
  })),
);

export const putLogo = implement("notifications.putLogo", async (context) => {
  checkManager(context);
  if (!context.upload) throw new MalformedUploadError();
  const logo = new Binary(
    await resizeInProcess(await readAll(context.upload), LOGO_BOX, "png"),
  );
  return updateAppearance(context, (current) => ({ ...current, logo }));
});

export const deleteLogo = implement("notifications.deleteLogo", async (context) => {
  await updateAppearance(context, ({ logo, ...rest }) => rest);
  return {};
});
