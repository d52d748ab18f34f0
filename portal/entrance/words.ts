import { words } from "../language/language.ts";

export const t = words({
  logIn: ["Log in", "Anmelden", "Увійти"],
  email: ["E-mail", "E-Mail", "Електронна пошта"],
  password: ["Password", "Passwort", "Пароль"],
  newPassword: ["New password", "Neues Passwort", "Новий пароль"],
  passwordHelp: [
    "At least 12 characters. A few unrelated words make a good password.",
    "Mindestens 12 Zeichen. Gut sind ein paar Wörter, die nicht zusammengehören.",
    "Щонайменше 12 символів. Добре підійде кілька непов’язаних слів.",
  ],
  name: ["Your name", "Ihr Name", "Ваше ім’я"],
  secondFactor: ["Code", "Code", "Код"],
  secondFactorHelp: [
    "From your authenticator app, or a recovery code.",
    "Aus Ihrer Authenticator-App, oder ein Wiederherstellungscode.",
    "Із застосунку-автентифікатора або код відновлення.",
  ],
  passkey: ["Use a passkey", "Mit Passkey", "Ключ доступу"],
  noPasskey: [
    "No passkey was used. You can log in with your password.",
    "Es wurde kein Passkey verwendet. Sie können sich mit Ihrem Passwort anmelden.",
    "Ключ доступу не використано. Можна увійти з паролем.",
  ],
  forgot: ["Forgot your password?", "Passwort vergessen?", "Забули пароль?"],
  sendLink: ["Send me a link", "Link senden", "Надіслати посилання"],
  resetSent: [
    "If this address has an account, an e-mail with a link is on its way.",
    "Wenn es zu dieser Adresse ein Konto gibt, ist eine E-Mail mit einem Link unterwegs.",
    "Якщо для цієї адреси є обліковий запис, лист із посиланням уже надіслано.",
  ],
  choosePassword: ["Choose a password", "Passwort wählen", "Оберіть пароль"],
  setPassword: ["Set the password", "Passwort speichern", "Зберегти пароль"],
  passwordSet: [
    "Your new password is set. Log in with it on all your devices.",
    "Ihr neues Passwort ist gespeichert. Melden Sie sich damit auf allen Geräten neu an.",
    "Новий пароль збережено. Увійдіть із ним на всіх пристроях.",
  ],
  register: ["Create an account", "Konto erstellen", "Створити обліковий запис"],
  haveAccount: [
    "I already have an account",
    "Ich habe schon ein Konto",
    "У мене вже є обліковий запис",
  ],
  haveCode: ["I have a code", "Ich habe einen Code", "У мене є код"],
  openMail: [
    (to: string) => `Open the link that we have sent to ${to}. Then log in.`,
    (to) =>
      `Öffnen Sie den Link, den wir an ${to} geschickt haben. Melden Sie sich danach an.`,
    (to) => `Відкрийте посилання, яке ми надіслали на ${to}. Потім увійдіть.`,
  ],
  yourAddress: ["Your e-mail address", "Ihre E-Mail-Adresse", "Ваша електронна адреса"],
  newAddress: [
    "Change of your e-mail address",
    "Änderung Ihrer E-Mail-Adresse",
    "Зміна електронної адреси",
  ],
  confirm: ["Confirm", "Bestätigen", "Підтвердити"],
  verified: [
    "Your address is confirmed.",
    "Ihre Adresse ist bestätigt.",
    "Вашу адресу підтверджено.",
  ],
  addressChanged: [
    "Your account now uses the new address.",
    "Ihr Konto verwendet jetzt die neue Adresse.",
    "Тепер ваш обліковий запис використовує нову адресу.",
  ],
  openOld: [
    "Thank you. Now open the link that we have sent to your old address.",
    "Danke. Öffnen Sie nun den Link, den wir an Ihre alte Adresse geschickt haben.",
    "Дякуємо. Тепер відкрийте посилання, надіслане на стару адресу.",
  ],
  openNew: [
    "Thank you. Now open the link that we have sent to your new address.",
    "Danke. Öffnen Sie nun den Link, den wir an Ihre neue Adresse geschickt haben.",
    "Дякуємо. Тепер відкрийте посилання, надіслане на нову адресу.",
  ],
  incomplete: [
    "This link is incomplete. Open it again from the e-mail.",
    "Dieser Link ist unvollständig. Öffnen Sie ihn noch einmal aus der E-Mail.",
    "Це посилання неповне. Відкрийте його ще раз із листа.",
  ],
  goOn: ["Continue", "Weiter", "Далі"],
  noCode: ["I have no code", "Ich habe keinen Code", "У мене немає коду"],
  later: ["Not now", "Nicht jetzt", "Не зараз"],
  invitation: ["Your invitation", "Ihre Einladung", "Ваше запрошення"],
  invitedToLive: [
    (unit: string, house: string) => `You are invited to ${unit} in ${house}.`,
    (unit, house) => `Sie sind eingeladen: ${house}, Einheit ${unit}.`,
    (unit, house) => `Вас запрошено: ${house}, помешкання ${unit}.`,
  ],
  invitedToWork: [
    (house: string) => `You are invited to work for ${house}.`,
    (house) => `Sie sind eingeladen, für ${house} zu arbeiten.`,
    (house) => `Вас запрошено працювати в будинку ${house}.`,
  ],
  accept: ["Accept the invitation", "Einladung annehmen", "Прийняти запрошення"],
  joined: [
    (house: string) => `${house} was added to your account.`,
    (house) => `${house} wurde Ihrem Konto hinzugefügt.`,
    (house) => `${house} додано до вашого облікового запису.`,
  ],
  join: ["Join your building", "Ihrem Haus beitreten", "Приєднатися до будинку"],
  code: ["Code", "Code", "Код"],
  codeHelp: [
    "It is on the sheet that your management has given you.",
    "Er steht auf dem Blatt von Ihrer Hausverwaltung.",
    "Він є на аркуші від управителя будинку.",
  ],
  demo: ["Try the demo as", "Demo ausprobieren als", "Спробувати демо як"],
});

export const demoRoles: Readonly<Record<string, string>> = words({
  manager: ["Manager", "Verwalterin", "Управителька"],
  staff: ["Caretaker", "Hausmeister", "Доглядач"],
  resident: ["Resident", "Bewohnerin", "Мешканка"],
  provider: ["Cleaner", "Reinigungskraft", "Прибиральниця"],
  handyman: ["Handyman", "Handwerker", "Майстер"],
  neighbour: ["Neighbour", "Nachbar", "Сусід"],
});

const OLD_LINK = [
  "This link is no longer valid. Ask for a new one.",
  "Dieser Link gilt nicht mehr. Fordern Sie einen neuen an.",
  "Це посилання вже не дійсне. Попросіть нове.",
] as const;
const OLD_CODE = [
  "This code is no longer valid. Ask your management for a new one.",
  "Dieser Code gilt nicht mehr. Bitten Sie Ihre Hausverwaltung um einen neuen.",
  "Цей код уже не дійсний. Попросіть в управителя новий.",
] as const;

export const explain: Readonly<Record<string, string>> = words({
  WRONG_CREDENTIALS: [
    "The e-mail address or the password is wrong.",
    "Die E-Mail-Adresse oder das Passwort ist falsch.",
    "Неправильна адреса або пароль.",
  ],
  EMAIL_NOT_VERIFIED: [
    "First open the link in the e-mail that we have sent you.",
    "Öffnen Sie zuerst den Link in unserer E-Mail an Sie.",
    "Спершу відкрийте посилання з нашого листа.",
  ],
  EMAIL_ALREADY_VERIFIED: [
    "This address is already confirmed. You can log in.",
    "Diese Adresse ist schon bestätigt. Sie können sich anmelden.",
    "Цю адресу вже підтверджено. Можна увійти.",
  ],
  SECOND_FACTOR_WRONG: [
    "This code is wrong or used.",
    "Dieser Code ist falsch oder verbraucht.",
    "Цей код неправильний або вже використаний.",
  ],
  PASSKEY_INVALID: [
    "This passkey is not known here.",
    "Dieser Passkey ist hier nicht bekannt.",
    "Цей ключ доступу тут невідомий.",
  ],
  WEAK_PASSWORD: [
    "This password is too easy to guess. Try a few unrelated words.",
    "Dieses Passwort ist zu leicht zu erraten. Nehmen Sie ein paar Wörter, die nicht zusammengehören.",
    "Цей пароль надто легко вгадати. Спробуйте кілька непов’язаних слів.",
  ],
  CODE_INVALID: [
    "We don't know this code. Please check it.",
    "Diesen Code kennen wir nicht. Bitte prüfen Sie ihn.",
    "Такого коду немає. Перевірте його.",
  ],
  CODE_EXPIRED: OLD_CODE,
  CODE_USED_UP: OLD_CODE,
  INVITATION_INVALID: [
    "This invitation was used or has expired. Log in, or ask your management for a new one.",
    "Diese Einladung wurde verwendet oder ist abgelaufen. Melden Sie sich an, oder bitten Sie Ihre Hausverwaltung um eine neue.",
    "Це запрошення використано або прострочено. Увійдіть або попросіть в управителя нове.",
  ],
  VERIFICATION_TOKEN_INVALID: OLD_LINK,
  VERIFICATION_TOKEN_EXPIRED: OLD_LINK,
  RESET_TOKEN_INVALID: OLD_LINK,
  RESET_TOKEN_EXPIRED: OLD_LINK,
  EMAIL_TOKEN_INVALID: OLD_LINK,
});
