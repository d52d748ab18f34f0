/** What to call a danger, and what to do about it now. Each advice fits into a text message. */
import type { Danger } from "./kinds.ts";

export interface Advice {
  name: string;
  now: string;
}
type Table = Readonly<Record<Danger, Advice>>;

const en: Table = {
  gas: {
    name: "Gas",
    now: "No flames, switches or doorbells. Open windows, close the gas tap if you safely can, and get everybody out. From outside, call the gas emergency service or the emergency number (112 in Europe).",
  },
  fire: {
    name: "Fire or smoke",
    now: "Call the emergency number now (112 in Europe). Get out, close doors behind you and warn others. Do not use the lift. If the stairs are full of smoke, stay behind a closed door and signal from a window.",
  },
  electricity: {
    name: "Electrical danger",
    now: "Touch nothing and keep others away. Switch off the main switch only if it is dry and undamaged. Use no water. If there is smoke or anybody has had a shock, call the emergency number (112 in Europe).",
  },
  trapped: {
    name: "Person trapped",
    now: "In a lift, hold the alarm button or call the number on its sign. Do not force doors or climb out. Keep talking to the person. If nobody answers or somebody is unwell, call the emergency number (112 in Europe).",
  },
  falling: {
    name: "Falling or loose parts",
    now: "Leave the place and keep others away from it and from below it. Do not try to hold or remove anything. If somebody is hurt or more may come down, call the emergency number (112 in Europe).",
  },
  water: {
    name: "Escaping water",
    now: "Close the main water valve if you can reach it, and warn the neighbours above and below. Stay out of water near sockets or appliances. If it keeps rising, call the emergency number (112 in Europe).",
  },
  entrance: {
    name: "Entrance does not lock",
    now: "Lock the doors that you can, and tell your neighbours. Do not block escape routes. If you see signs of a break-in, stay outside, touch nothing and call the police (112 in Europe).",
  },
};

const de: Table = {
  gas: {
    name: "Gas",
    now: "Keine Flammen, Schalter oder Klingeln. Öffnen Sie die Fenster, schließen Sie den Gashahn, wenn das gefahrlos geht, und bringen Sie alle ins Freie. Rufen Sie von draußen den Gasnotdienst oder den Notruf (in Europa 112).",
  },
  fire: {
    name: "Feuer oder Rauch",
    now: "Rufen Sie sofort den Notruf (in Europa 112). Gehen Sie hinaus, schließen Sie Türen und warnen Sie andere. Nicht den Aufzug benutzen. Bei Rauch im Treppenhaus: Tür zu, in der Wohnung bleiben, am Fenster bemerkbar machen.",
  },
  electricity: {
    name: "Gefahr durch Strom",
    now: "Fassen Sie nichts an und halten Sie andere fern. Schalten Sie die Hauptsicherung nur aus, wenn sie trocken und unbeschädigt ist. Kein Wasser. Rufen Sie bei Rauch oder nach einem Stromschlag den Notruf (in Europa 112).",
  },
  trapped: {
    name: "Person eingeschlossen",
    now: "Halten Sie im Aufzug den Notrufknopf gedrückt oder rufen Sie die Nummer auf dem Schild an. Türen nicht aufstemmen, nicht hinausklettern. Antwortet niemand oder geht es jemandem schlecht, rufen Sie den Notruf (in Europa 112).",
  },
  falling: {
    name: "Herabfallende oder lose Teile",
    now: "Verlassen Sie die Stelle und halten Sie andere fern, auch darunter. Versuchen Sie nicht, etwas zu halten oder zu entfernen. Ist jemand verletzt oder kann mehr herabfallen, rufen Sie den Notruf (in Europa 112).",
  },
  water: {
    name: "Wasser tritt aus",
    now: "Schließen Sie den Haupthahn, wenn Sie ihn erreichen, und warnen Sie die Nachbarn oben und unten. Treten Sie nicht in Wasser nahe Steckdosen oder Geräten. Steigt es weiter, rufen Sie den Notruf (in Europa 112).",
  },
  entrance: {
    name: "Eingang schließt nicht",
    now: "Schließen Sie ab, was sich abschließen lässt, und sagen Sie den Nachbarn Bescheid. Fluchtwege müssen frei bleiben. Bei Einbruchspuren: draußen bleiben, nichts anfassen, die Polizei rufen (in Europa 112).",
  },
};

const uk: Table = {
  gas: {
    name: "Газ",
    now: "Не запалюйте вогонь, не торкайтеся вимикачів і дзвінків. Відчиніть вікна, перекрийте газ, якщо це безпечно, і виведіть усіх надвір. З вулиці зателефонуйте в аварійну газову службу або на екстрений номер (у Європі 112).",
  },
  fire: {
    name: "Пожежа або дим",
    now: "Негайно телефонуйте на екстрений номер (у Європі 112). Виходьте, зачиняйте за собою двері й попередьте інших. Не користуйтеся ліфтом. Якщо сходи задимлені, залишайтеся за зачиненими дверима й подавайте знаки з вікна.",
  },
  electricity: {
    name: "Небезпека ураження струмом",
    now: "Нічого не торкайтеся й не підпускайте інших. Вимикайте головний автомат, лише якщо він сухий і цілий. Не лийте воду. Якщо є дим або когось ударило струмом, телефонуйте на екстрений номер (у Європі 112).",
  },
  trapped: {
    name: "Людина не може вийти",
    now: "У ліфті утримуйте кнопку виклику або телефонуйте за номером на табличці. Не розтискайте двері й не вилазьте. Якщо ніхто не відповідає або комусь зле, телефонуйте на екстрений номер (у Європі 112).",
  },
  falling: {
    name: "Загроза падіння або обвалу",
    now: "Відійдіть і не підпускайте інших до цього місця та під нього. Не намагайтеся нічого втримати чи зняти. Якщо є постраждалі або може впасти ще щось, телефонуйте на екстрений номер (у Європі 112).",
  },
  water: {
    name: "Витік води",
    now: "Перекрийте головний кран, якщо можете до нього дістатися, і попередьте сусідів зверху та знизу. Не ставайте у воду біля розеток і приладів. Якщо вода прибуває, телефонуйте на екстрений номер (у Європі 112).",
  },
  entrance: {
    name: "Вхід не замикається",
    now: "Замкніть двері, які можете, і попередьте сусідів. Не перекривайте шляхи евакуації. Якщо є сліди злому, не заходьте, нічого не торкайтеся й викличте поліцію (у Європі 112).",
  },
};

const TABLES: Readonly<Record<string, Table>> = { en, de, uk };

/** @param locale English for other languages */
export const adviceOn = (danger: Danger, locale = "en"): Advice =>
  (TABLES[locale.split("-")[0] ?? ""] ?? en)[danger];
