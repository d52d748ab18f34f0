/** Lets the user attach photos to a form, and shows their previews and the progress of the upload. */

import { Camera, ImagePlus, type LucideIcon, X } from "lucide-preact";
import type { VNode } from "preact";
import {
  useEffect,
  useId,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from "preact/hooks";
import { ApiError } from "../api/problem.ts";
import { hasDraftFiles, loadDraftFiles, saveDraftFiles } from "../ui/draft-files.ts";
import { useOpenDraft } from "../ui/open-drafts.ts";
import { InputError } from "../ui/problem.tsx";
import { announce, showRequest } from "../ui/toast.tsx";
import { Picture } from "./picture.tsx";
import { shrinkPhoto } from "./shrink.ts";
import { t } from "./words.ts";

const MAX_PHOTOS = 10;

/** Uploads a photo. `key` identifies the chosen photo, of which `file` may be a smaller copy. Pass it as `part`. */
type Upload<T> = (file: File, photo: { key: string; isLast: boolean }) => Promise<T>;

export interface PhotoSelection {
  draft: string;
  files: readonly File[];
  add(files: readonly File[]): void;
  /** Removes these photos. Photos that were added after this render, for example during an upload, stay. */
  remove(files: readonly File[]): void;
  /** The position of the photo that is being uploaded, counted from 1. It is undefined while no upload runs. */
  uploadingNumber: number | undefined;
  /**
   * Uploads the photos one after the other.
   * @param options.isFinal true if the upload itself sends a photo. After an error, only the rejected files then stay chosen.
   * @throws InputError that names the files that the server has rejected, after it has uploaded all others
   */
  uploadAll<T>(upload: Upload<T>, options?: { isFinal: boolean }): Promise<T[]>;
}

const removersByDraft = new Map<string, PhotoSelection["remove"]>();

/** Removes photos from a draft, and from the form that shows it. */
export function removePhotos(draft: string, oldFiles: readonly File[]): void {
  const removeFromForm = removersByDraft.get(draft);
  if (removeFromForm) removeFromForm(oldFiles);
  else
    void loadDraftFiles(draft).then((draftFiles) =>
      saveDraftFiles(draft, omitFiles(draftFiles, oldFiles)),
    );
}

/**
 * Holds the photos that the user has chosen for a form.
 * @param draft the name of the form's draft; the photos are saved and deleted together with that draft
 */
export function usePhotos(draft: string): PhotoSelection {
  const [files, setFiles] = useState<readonly File[]>([]);
  const latestFiles = useRef(files);
  const [uploadingNumber, setUploadingNumber] = useState<number>();
  useEffect(() => {
    void loadDraftFiles(draft).then((draftFiles) => {
      if (draftFiles.length > 0 || !hasDraftFiles(draft)) return add(draftFiles);
      // The rest of the draft is restored, so the user would assume that its photos are attached too.
      showRequest(t.notKept);
      return saveDraftFiles(draft, latestFiles.current);
    });
  }, [draft]);
  function set(newFiles: readonly File[]): void {
    latestFiles.current = newFiles;
    setFiles(newFiles);
    void saveDraftFiles(draft, newFiles);
  }
  async function add(newFiles: readonly File[]): Promise<void> {
    for (const file of newFiles) {
      if (await includesCopy(latestFiles.current, file)) continue;
      set([...latestFiles.current, withUniqueKey(file, latestFiles.current)]);
    }
  }
  useOpenDraft(removersByDraft, draft, (oldFiles) =>
    set(omitFiles(latestFiles.current, oldFiles)),
  );
  const remove = (oldFiles: readonly File[]): void => removePhotos(draft, oldFiles);
  async function uploadAll<T>(upload: Upload<T>, { isFinal = false } = {}): Promise<T[]> {
    if (files.length > MAX_PHOTOS) throw new InputError(t.tooMany({ most: MAX_PHOTOS }));
    const isChosen = (file: File): boolean => latestFiles.current.includes(file);
    const results = new Map<File, T>();
    const rejections = new Map<File, string>();
    try {
      for (const file of files) {
        if (!isChosen(file)) continue;
        setUploadingNumber(results.size + rejections.size + 1);
        const photo = { key: toKey(file), isLast: file === files.findLast(isChosen) };
        await upload(await shrinkPhoto(file), photo).then(
          (result) => results.set(file, result),
          (error) => rejections.set(file, describeRejection(file, error)),
        );
      }
    } finally {
      setUploadingNumber(undefined);
    }
    if (rejections.size === 0) return [...results.values()];
    if (isFinal) remove([...results.keys()]);
    const count = isFinal ? results.size : 0;
    // The message is computed for each render, so that it names only the files that the user has not removed yet.
    throw Object.defineProperty(new InputError(), "message", {
      get() {
        const texts = [...rejections].flatMap(([file, text]) =>
          isChosen(file) ? text : [],
        );
        if (texts.length > 0 && count > 0) texts.push(t.othersArrived({ count }));
        return texts.join(" ");
      },
    });
  }
  return { draft, files, add, remove, uploadingNumber, uploadAll };
}

/** Says why the server has rejected the file. An error that is not about this file, such as a lost connection, is thrown. */
function describeRejection({ name }: File, error: unknown): string {
  if (!(error instanceof ApiError && [400, 413, 415].includes(error.status))) throw error;
  return error.status === 413 ? t.tooLarge({ name }) : t.unreadable({ name });
}

/** Identifies a chosen file, also in the copies that a draft returns. */
export const toKey = ({ name, size, lastModified }: File): string =>
  `${name} ${size} ${lastModified}`;

/** Compares the contents too, because a phone may give all its photos the same name. */
async function includesCopy(files: readonly File[], file: File): Promise<boolean> {
  const read = async (blob: Blob) => new Uint8Array(await blob.arrayBuffer());
  for (const other of files) {
    if (other.name !== file.name || other.size !== file.size) continue;
    const [bytes, otherBytes] = [await read(file), await read(other)];
    if (bytes.every((byte, index) => byte === otherBytes[index])) return true;
  }
  return false;
}

function withUniqueKey(file: File, others: readonly File[]): File {
  if (!others.map(toKey).includes(toKey(file))) return file;
  const lastModified = Math.max(...others.map((other) => other.lastModified)) + 1;
  return new File([file], file.name, { type: file.type, lastModified });
}

const omitFiles = (files: readonly File[], omitted: readonly File[]): File[] =>
  files.filter((file) => !omitted.map(toKey).includes(toKey(file)));

/**
 * A compact photo picker with a single icon button. It needs no camera button, because phones offer the camera in their
 * file dialog.
 */
export const PhotoButton = ({ photos }: { photos: PhotoSelection }): VNode => (
  <PhotoInput icon={Camera} text={t.choose} onPick={photos.add} isIconOnly />
);

export const PhotoPicker = ({ photos }: { photos: PhotoSelection }): VNode => (
  <div class="mb-3">
    <ChosenPhotos photos={photos} />
    {photos.uploadingNumber === undefined && (
      <div class="d-flex flex-wrap gap-2">
        <PhotoInput icon={Camera} text={t.take} onPick={photos.add} isCamera />
        <PhotoInput icon={ImagePlus} text={t.choose} onPick={photos.add} />
      </div>
    )}
  </div>
);

export function ChosenPhotos({
  photos: { files, remove, uploadingNumber },
}: {
  photos: PhotoSelection;
}): VNode {
  const ref = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const form = ref.current?.closest("form");
    // The event names the keys of the photos to remove, unless it is about all of them.
    const discard = (event: Event): void => {
      const keys = (event as CustomEvent<string[] | undefined>).detail;
      remove(files.filter((file) => !keys || keys.includes(toKey(file))));
    };
    form?.addEventListener("discard", discard);
    return () => form?.removeEventListener("discard", discard);
  }, [remove]);
  return (
    <div ref={ref}>
      {files.length > 0 && (
        <div class="d-flex flex-wrap gap-2 mb-2">
          {files.map((file) => (
            <Preview key={toKey(file)} file={file} onRemove={() => remove([file])} />
          ))}
        </div>
      )}
      {uploadingNumber !== undefined && (
        <label class="d-block small" aria-live="polite">
          {t.sending({ at: uploadingNumber, all: files.length })}
          <progress
            class="upload d-block w-100"
            max={files.length}
            value={uploadingNumber - 0.5}
          />
        </label>
      )}
    </div>
  );
}

export function PhotoInput(props: {
  icon: LucideIcon;
  text: string;
  isCamera?: true;
  isSingle?: true;
  isIconOnly?: true;
  onPick: (files: File[]) => void;
}): VNode {
  const id = useId();
  return (
    <span class={`picker position-relative ${props.isCamera ? "camera" : ""}`}>
      <input
        id={id}
        class="visually-hidden"
        type="file"
        accept="image/*"
        {...(props.isCamera ? { capture: "environment" } : { multiple: !props.isSingle })}
        onChange={({ currentTarget }) => {
          const files = [...(currentTarget.files ?? [])];
          props.onPick(files);
          if (files.length > 0) announce(t.added({ count: files.length }));
          // Clear the input, so that the user can pick the same photo again after removing it.
          currentTarget.value = "";
        }}
      />
      <label class="btn btn-secondary" for={id}>
        <props.icon aria-hidden="true" />
        <span class={props.isIconOnly ? "visually-hidden" : ""}>{props.text}</span>
      </label>
    </span>
  );
}

/** Returns a temporary URL for showing the file, or an empty string if there is no file. */
export function useObjectUrl(file: File | null | undefined): string {
  const url = useMemo(() => (file ? URL.createObjectURL(file) : ""), [file]);
  useEffect(() => () => URL.revokeObjectURL(url), [url]);
  return url;
}

function Preview({ file, onRemove }: { file: File; onRemove: () => void }): VNode {
  const url = useObjectUrl(file);
  return (
    <div class="position-relative">
      <Picture class="thumbnail" src={url} name={file.name} />
      <button
        type="button"
        class="btn btn-sm btn-secondary position-absolute top-0 end-0 m-1 p-1"
        aria-label={t.remove({ name: file.name })}
        onClick={onRemove}
      >
        <X aria-hidden="true" />
      </button>
    </div>
  );
}
