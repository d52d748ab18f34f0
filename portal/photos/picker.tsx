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
import { loadDraftFiles, saveDraftFiles } from "../ui/draft-files.ts";
import { useOpenDraft } from "../ui/open-drafts.ts";
import { InputError } from "../ui/problem.tsx";
import { announce } from "../ui/toast.tsx";
import { Picture } from "./picture.tsx";
import { shrinkPhoto } from "./shrink.ts";
import { t } from "./words.ts";

const MAX_PHOTOS = 10;

/** Uploads a photo. `key` identifies the photo that the user chose, of which `file` may be a smaller copy. */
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
   * Uploads the photos one after the other. If the user retries after a failure, idempotency keys prevent duplicates of
   * the photos that have already arrived.
   * @param options.isFinal true if the upload itself sends a photo. After an error, only the rejected files then stay chosen.
   * @throws InputError that names the files that the server has rejected, after it has uploaded all others
   */
  uploadAll<T>(upload: Upload<T>, options?: { isFinal: boolean }): Promise<T[]>;
}

const removersByDraft = new Map<string, PhotoSelection["remove"]>();

/**
 * Holds the photos that the user has chosen for a form.
 * @param draft the name of the form's draft; the photos are saved and deleted together with that draft
 */
export function usePhotos(draft: string): PhotoSelection {
  const [files, setFiles] = useState<readonly File[]>([]);
  const latestFiles = useRef(files);
  const [uploadingNumber, setUploadingNumber] = useState<number>();
  useEffect(() => {
    void loadDraftFiles(draft).then((draftFiles) => draftFiles[0] && add(draftFiles));
  }, [draft]);
  function set(newFiles: readonly File[]): void {
    latestFiles.current = newFiles;
    setFiles(newFiles);
    void saveDraftFiles(draft, newFiles);
  }
  function add(newFiles: readonly File[]): void {
    set([...latestFiles.current, ...omitFiles(newFiles, latestFiles.current)]);
  }
  useOpenDraft(removersByDraft, draft, (oldFiles) =>
    set(omitFiles(latestFiles.current, oldFiles)),
  );
  function remove(oldFiles: readonly File[]): void {
    const removeFromForm = removersByDraft.get(draft);
    if (removeFromForm) removeFromForm(oldFiles);
    else
      void loadDraftFiles(draft).then((draftFiles) =>
        saveDraftFiles(draft, omitFiles(draftFiles, oldFiles)),
      );
  }
  async function uploadAll<T>(upload: Upload<T>, { isFinal = false } = {}): Promise<T[]> {
    if (files.length > MAX_PHOTOS) throw new InputError(t.tooMany({ most: MAX_PHOTOS }));
    const isChosen = (file: File): boolean => latestFiles.current.includes(file);
    const results = new Map<File, T>();
    const rejections: string[] = [];
    try {
      for (const file of files) {
        if (!isChosen(file)) continue;
        setUploadingNumber(results.size + rejections.length + 1);
        const photo = { key: toKey(file), isLast: file === files.findLast(isChosen) };
        await upload(await shrinkPhoto(file), photo).then(
          (result) => results.set(file, result),
          (error) => rejections.push(describeRejection(file, error)),
        );
      }
    } finally {
      setUploadingNumber(undefined);
    }
    if (rejections.length === 0) return [...results.values()];
    if (isFinal) remove([...results.keys()]);
    throw new InputError(rejections.join(" "));
  }
  return { draft, files, add, remove, uploadingNumber, uploadAll };
}

/** Says why the server has rejected the file. An error that is not about this file, such as a lost connection, is thrown. */
function describeRejection({ name }: File, error: unknown): string {
  if (!(error instanceof ApiError && [400, 413, 415].includes(error.status))) throw error;
  return error.status === 413 ? t.tooLarge({ name }) : t.unreadable({ name });
}

/** Files are compared by name and size, because a draft returns copies of them. */
export const toKey = ({ name, size }: File): string => `${name} ${size}`;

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
    const discard = (): void => remove(files);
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
