import { count, words } from "../language/language.ts";

export const t = words({
  posts: ["Posts", "Beiträge", "Дописи"],
  post: ["Post", "Beitrag", "Допис"],
  announcements: ["Announcements", "Ankündigungen", "Оголошення"],
  none: ["There is nothing here yet.", "Hier steht noch nichts.", "Тут ще нічого немає."],
  write: ["Write a post", "Beitrag schreiben", "Написати допис"],
  announce: ["Announce", "Ankündigen", "Оголосити"],
  title: ["Title", "Titel", "Заголовок"],
  text: ["Text", "Text", "Текст"],
  readers: [
    (building: string) => `Everybody in ${building} can read this.`,
    (building) => `Alle in ${building} können das lesen.`,
    (building) => `Це зможуть прочитати всі в будинку ${building}.`,
  ],
  publish: ["Publish", "Veröffentlichen", "Опублікувати"],
  isEmergency: [
    "Emergency: everybody is alerted at once, also at night",
    "Notfall: Alle werden sofort alarmiert, auch nachts",
    "Надзвичайна ситуація: усіх буде сповіщено негайно, навіть уночі",
  ],
  pinIt: ["Pin to the top", "Oben anheften", "Закріпити вгорі"],
  buildings: ["Buildings", "Gebäude", "Будинки"],
  noBuilding: ["Choose a building.", "Wählen Sie ein Gebäude.", "Виберіть будинок."],
  lastDay: ["Show until", "Anzeigen bis", "Показувати до"],
  notReached: [
    (names: string) => `It could not be published in: ${names}`,
    (names) => `Nicht veröffentlicht in: ${names}`,
    (names) => `Не вдалося опублікувати в: ${names}`,
  ],
  toPost: ["Show the announcement", "Ankündigung anzeigen", "Показати оголошення"],
  pin: ["Pin", "Anheften", "Закріпити"],
  unpin: ["Unpin", "Lösen", "Відкріпити"],
  expired: ["Expired", "Abgelaufen", "Термін минув"],
  readBy: [
    (people: number) => `read by ${people}`,
    (people) => `von ${people} gelesen`,
    (people) => `прочитали: ${people}`,
  ],
  comments: ["Comments", "Kommentare", "Коментарі"],
  commentCount: [
    (all: number) => count(all, { one: "comment", other: "comments" }),
    (all) => count(all, { one: "Kommentar", other: "Kommentare" }),
    (all) => count(all, { one: "коментар", few: "коментарі", other: "коментарів" }),
  ],
  comment: ["Your comment", "Ihr Kommentar", "Ваш коментар"],
  earlier: ["Show earlier ones", "Frühere anzeigen", "Показати попередні"],
  edited: ["edited", "bearbeitet", "змінено"],
  removed: ["This was deleted.", "Das wurde gelöscht.", "Це видалено."],
  hidden: [
    "A moderator has to check this, or has hidden it.",
    "Das wird von der Moderation geprüft oder wurde ausgeblendet.",
    "Це перевіряє модератор або його приховано.",
  ],
  forGood: [
    "This can't be undone.",
    "Das lässt sich nicht rückgängig machen.",
    "Цю дію не можна скасувати.",
  ],
  report: ["Report", "Melden", "Поскаржитися"],
  why: ["What is wrong with it?", "Was stimmt damit nicht?", "Що з цим не так?"],
  note: ["Note", "Anmerkung", "Примітка"],
  reported: [
    "Thank you. A moderator will check it.",
    "Danke. Die Moderation prüft das.",
    "Дякуємо. Модератор це перевірить.",
  ],
});

export const reasons = words({
  spam: ["Spam or advertising", "Spam oder Werbung", "Спам або реклама"],
  off_topic: ["Off topic", "Gehört nicht hierher", "Не за темою"],
  harassment: [
    "Insult or harassment",
    "Beleidigung oder Belästigung",
    "Образа або цькування",
  ],
  hate: ["Hate", "Hass", "Ворожнеча"],
  violence: ["Violence", "Gewalt", "Насильство"],
  sexual: ["Sexual content", "Sexuelle Inhalte", "Сексуальний вміст"],
  private_data: ["Private data", "Private Daten", "Особисті дані"],
  other: ["Something else", "Etwas anderes", "Інше"],
});

/** For posts, comments and messages. */
export const explain = words({
  SAME_TEXT: [
    "You have already written this today.",
    "Das haben Sie heute schon geschrieben.",
    "Ви вже писали це сьогодні.",
  ],
  FIRST_DAY_LIMIT: [
    "To prevent spam, new accounts can write only a little on their first day. Please go on tomorrow.",
    "Zum Schutz vor Spam können neue Konten am ersten Tag nur wenig schreiben. Bitte machen Sie morgen weiter.",
    "Для захисту від спаму нові облікові записи першого дня можуть писати небагато. Продовжте завтра.",
  ],
  ALREADY_FLAGGED: [
    "You have already reported this.",
    "Das haben Sie schon gemeldet.",
    "Ви вже поскаржилися на це.",
  ],
  CONTENT_REMOVED: ["This was deleted.", "Das wurde gelöscht.", "Це видалено."],
  POST_EXPIRED: [
    "This post has expired.",
    "Dieser Beitrag ist abgelaufen.",
    "Термін цього допису минув.",
  ],
  TIME_ORDER: [
    "Choose a day in the future.",
    "Wählen Sie einen Tag in der Zukunft.",
    "Виберіть день у майбутньому.",
  ],
  MESSAGE_BLOCKED: [
    "You can't exchange messages with this person.",
    "Mit dieser Person können Sie keine Nachrichten austauschen.",
    "Ви не можете листуватися з цією людиною.",
  ],
  NOBODY_LEFT: [
    "Everybody else has left this conversation.",
    "Alle anderen haben diese Unterhaltung verlassen.",
    "Усі інші залишили цю розмову.",
  ],
});
