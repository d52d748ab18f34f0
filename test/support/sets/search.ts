/** Model-labelled searches: the text that is wanted, or `-` if the house has none | what is typed. */
import { rowsOf } from "./search-texts.ts";

export const SEARCHES = rowsOf(`
lift | elevator
lift | Aufzug kaputt
lift | ліфт не працює
bins | garbage day
bins | wann kommt die Müllabfuhr
bins | вивіз сміття
quiet | noise at night
quiet | Ruhezeiten
pets | can I get a puppy
pets | Hundehaltung
parcels | where is my package
parcels | посилка
laundry | washing machine
laundry | Waschküche Öffnungszeiten
bikes | where to put my bike
bikes | Fahrrad abstellen
keys | cant get into my flat
keys | загубив ключі
bbq | grilling on the balcony
bbq | шашлик у дворі
guest | somewhere for my parents to stay
guest | Gästewohnung
internet | wifi
internet | Glasfaser
rent | when do I have to pay
rent | Miete überweisen
notice | moving out
notice | Kaution zurück
gym | gym
gym | спортзал
smoking | cigarettes
smoking | де можна палити
pests | rats
pests | Ungeziefer
windows | window washer
windows | Fensterputzer
sublet | airbnb
sublet | Untermieter
meeting | owners meeting
meeting | ETV Termin
meeting | збори співвласників
heating | Wohnung wird nicht warm
heating | radiator cold
heating | коли дадуть опалення
water | kein Wasser
water | water shut off
bulky | altes Sofa loswerden
bulky | get rid of a mattress
caretaker | Hauswart Telefonnummer
caretaker | janitor
garage | Parkplatz mieten
garage | parking space
detectors | Feuermelder
detectors | smoke alarm check
snow | wer schippt Schnee
snow | icy pavement
costs | Nebenkosten
costs | service charge statement
mould | schwarze Flecken an der Wand
mould | пліснява
prams | Buggy abstellen
prams | stroller
party | Hoffest
party | summer party
charging | E-Auto aufladen
charging | ev charger
chimney | Kaminkehrer
chimney | chimney sweep
scaffold | Baugerüst wie lange
scaffold | scaffolding
dish | Sat-Antenne
dish | satellite tv
drains | Klo verstopft
drains | blocked sink
drains | забився унітаз
nameplate | Klingelschild ändern
nameplate | name on mailbox
power | коли не буде світла
power | power cut
power | Stromausfall
shelter | бомбосховище
shelter | куди бігти коли сирена
meters | передати показання
meters | Zählerstand
intercom | чіп від під'їзду
intercom | door buzzer
playground | де погратися з дитиною
playground | Spielplatz
roof | тече дах
roof | roof leak
cameras | відео з камер
cameras | cctv
batteries | куди здати акумулятори
batteries | old light bulbs
generator | гроші на дизель
generator | Notstrom
trees | спиляти гілки
trees | tree pruning
ramp | заїзд для інвалідного візка
ramp | wheelchair access
office | довідка про борги
office | бухгалтерія графік
pigeons | птахи
pigeons | Tauben füttern
insurance | страховка
insurance | is my stuff insured
pool | де поплавати
pool | Schwimmbad
library | буккросинг
library | book swap
barrier | як заїхати у двір
barrier | Schranke Fernbedienung
cleanup | суботник
cleanup | посадка квітів
- | sauna
- | piano lessons
- | Solaranlage
- | Babysitter gesucht
- | перукарня
- | аптека
- | defibrillator
- | Dachboden
- | asbestos
- | нотаріус
`).map(([text = "", query = ""]) => ({ text, query }));
