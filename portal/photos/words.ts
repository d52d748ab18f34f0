import { words } from "../language/language.ts";

export const t = words({
  take: ["Take a photo", "Foto aufnehmen", "Зробити фото"],
  choose: ["Add photos", "Fotos hinzufügen", "Додати фото"],
  remove: [
    (name: string) => `Remove ${name}`,
    (name) => `${name} entfernen`,
    (name) => `Прибрати ${name}`,
  ],
  sending: [
    (at: number, all: number) => `Sending photo ${at} of ${all} …`,
    (at, all) => `Foto ${at} von ${all} wird gesendet …`,
    (at, all) => `Надсилаємо фото ${at} з ${all} …`,
  ],
  tooMany: [
    (most: number) => `At most ${most} photos can be sent at once.`,
    (most) => `Sie können höchstens ${most} Fotos auf einmal senden.`,
    (most) => `За раз можна надіслати щонайбільше ${most} фото.`,
  ],
});
