/** Written by `npm run triage:train`. `model.ts` explains the numbers. */
export const WEIGHTS: string = `
!electricity 0 -3 1 -2 2 38 3 -3 4 -3 5 -3 6 -3 7 -6 8 -3 9 -2 10 -2 13 -2 14 -5 15 -3 16 -4 18 6
!electricity+above 1 11 2 -4
!electricity+ajar 2 5 8 -2
!electricity+appliance 0 -2 2 3 9 -2 11 5
!electricity+bare 2 8 10 -3
!electricity+basin 2 8 7 2 9 -6
!electricity+beating 2 3 11 -2 13 5
!electricity+broken 1 -2 2 6 10 -3
!electricity+burn 2 2
!electricity+burnt 2 6
!electricity+ceiling 2 10 6 3 7 -4 10 -2 14 -2
!electricity+cellar 2 10 6 -2 10 -2
!electricity+cold 9 -2 11 4
!electricity+door 1 6 10 -2 17 3
!electricity+drip 2 7 9 -3 10 -3
!electricity+entrance 2 -5 10 5
!electricity+fall 2 2
!electricity+fire 1 -3 2 6
!electricity+fitting 1 6 2 2 14 -2
!electricity+flood 2 8 7 -4 10 -2
!electricity+floor 2 -8 7 2 9 -2 12 4 17 12 18 -2
!electricity+flow 2 11 7 -3 9 -3 10 -2
!electricity+gas 2 -4 9 -2 10 -2 11 5 13 3
!electricity+gush 0 4 2 -4 7 -4 9 -2 10 11
!electricity+heater 0 -2 2 2 11 5
!electricity+help 9 -2 11 4
!electricity+hot 0 -2 1 6 2 2 9 -2 10 -3 11 4
!electricity+key 2 5 15 -3
!electricity+lamp 2 19 7 -4 9 -2 10 -5
!electricity+leave 2 3 10 -2
!electricity+lift 2 -3 12 6
!electricity+loose 2 -2 10 9 14 -2
!electricity+lying 2 6 10 -2
!electricity+meter 1 -2 2 -4 7 -2 9 12 10 6 18 -2
!electricity+much 1 12 2 -5
!electricity+noise 2 -7 10 4 17 4
!electricity+open 1 9 2 -3 7 2 9 -3
!electricity+paper 0 -2 2 -10 11 3 18 11
!electricity+past 12 2
!electricity+person 2 3 6 -2 9 -2 10 -2 11 2 17 11 18 -2
!electricity+pipe 0 -2 2 -3 9 -2 11 12
!electricity+power 2 -4 7 -3 9 -4 10 11 11 4
!electricity+railing 2 4
!electricity+room 0 -2 7 -4 10 4 11 2
!electricity+routine 2 -3 12 6
!electricity+shock 2 16 9 -3 10 -2 12 2 13 -2 15 -2 18 3
!electricity+smell 2 10 10 -2
!electricity+smoke 1 -3 2 6 10 -2
!electricity+socket 1 -4 2 24 7 -2 9 -2 10 -7
!electricity+spark 0 -2 1 2 2 7 5 -2 7 -2 9 -2 10 -4 12 -2 14 -3 15 -2 16 -2 17 4 18 9
!electricity+stuck 2 6
!electricity+touch 2 3 10 -2
!electricity+wall 2 11 6 -3 10 -3
!electricity+water 2 10 7 -2 9 2 10 -3 11 2
!electricity+way 2 5 6 -3 8 -2 10 6
!electricity+we 0 -2 2 10 6 -2 8 -2 11 2 12 3 18 -2
!electricity+wet 2 3
!electricity+wire 2 12 6 -4 8 -2 10 3
!electricity:0 0 -3 1 -6 2 31 9 -2 10 -6 11 2 13 -2 18 -2
!electricity:1 0 2 2 14 7 -11 9 3 10 4 14 -2 18 -2
!electricity:2 2 12 6 -8 8 -3 10 9 14 -2
!electricity:3 2 25 5 -2 9 -4 10 -4 11 -2 12 3 13 -4 14 -2 15 -3 17 -2 18 5
!electricity:4 0 -2 1 3 2 11 3 -2 4 -2 5 -2 7 -2 8 -2 9 -2 10 -5 12 -2 14 -4 15 -2 16 -3 17 5 18 10
!entrance 0 -2 1 -3 4 -2 5 -3 6 -4 7 -3 8 19 9 -2 11 -2 12 2 14 6 15 -4 16 6 18 -3
!entrance+above 8 -2 14 4
!entrance+ajar 2 2 8 10 14 -2
!entrance+appliance 13 7 14 -4
!entrance+blocked 8 5 14 -2
!entrance+broken 6 -3 8 3 14 -5 15 -2 16 14
!entrance+burst 8 3
!entrance+cellar 5 3
!entrance+close 8 3
!entrance+cold 8 -2 14 4
!entrance+denied 8 3
!entrance+dirt 8 -5 16 6
!entrance+door 12 4 14 10 15 -2 17 -2
!entrance+entrance 6 -3 8 11 14 -8 15 -2 16 9 17 2
!entrance+fall 8 2
!entrance+fitting 8 -2 14 5
!entrance+intruder 3 3 8 17 14 -5 15 -3 16 -2 17 -2
!entrance+key 8 2 15 -2
!entrance+lamp 8 -3 10 6
!entrance+lift 8 -3 12 15 14 -7
!entrance+lock 5 -2 8 13 15 -3
!entrance+loose 6 3 8 -2
!entrance+masonry 6 -6 8 9 14 -3 16 2
!entrance+noise 8 -6 17 8
!entrance+not-close 1 -2 5 -2 7 -2 8 10 10 -2 12 2 14 8 15 -2 16 -2 18 -2
!entrance+not-hold 8 3
!entrance+not-leave 8 5
!entrance+not-open 8 3
!entrance+not-work 8 2 14 7 15 -2
!entrance+open 6 -3 8 8 14 -2 16 -2
!entrance+person 8 4 14 2
!entrance+room 5 -3 8 9 12 -2 14 13
!entrance+tree 6 3 8 -2
!entrance+way 2 3 3 4 8 3 17 -2
!entrance+we 2 4 5 2 17 -2
!entrance+weapon 3 6 8 -2
!entrance+wire 2 5 8 -2
!entrance:0 8 26 12 -2 14 -11 15 -2 16 -2 17 6
!entrance:1 2 2 3 3 8 25 10 -2 12 -2 14 -7 15 -4 16 -2 17 -3
!entrance:2 8 12 15 -2 16 -2
!entrance:3 6 -4 8 8 10 2 14 -6 15 -2 16 18 17 -2
!entrance:4 0 -2 1 -2 2 -2 3 -2 4 -2 5 -3 6 -2 7 -2 8 11 9 -2 10 -2 11 -2 12 5 14 15 15 -3 16 -2 17 -3 18 -2
!falling 0 -3 1 -2 3 -2 4 4 5 -3 6 24 9 -3 10 -3 11 -2 12 -2 15 -2 17 -2 18 -3
!falling+above 4 9 6 10 14 -8
!falling+appliance 6 -3 13 8
!falling+blocked 6 -2 9 3
!falling+broken 6 2 8 6 14 -4
!falling+ceiling 4 -2 6 13 9 -3 10 -2 14 -5
!falling+cellar 2 3
!falling+collapse 6 6 14 -4
!falling+crack 6 2
!falling+dirt 6 -6 7 -2 8 -4 16 14
!falling+door 6 6 8 -4 16 4
!falling+drip 6 -2 7 7 9 -4
!falling+entrance 6 4 8 6 14 -4
!falling+fall 4 6 6 9
!falling+fitting 6 3
!falling+flood 7 -2 16 3
!falling+floor 1 2 7 4
!falling+heater 1 2 7 -2 16 3
!falling+ice 6 12 13 7 14 -2 16 -2
!falling+injured 4 2
!falling+loose 6 10 9 -2 10 -2 14 4
!falling+lying 7 -2 16 3
!falling+masonry 4 -2 8 3 14 12
!falling+much 6 7 7 2
!falling+noise 6 -2 17 4
!falling+not-breathe 16 2
!falling+not-stop 7 4
!falling+open 8 6 16 -4
!falling+past 7 -2 16 3
!falling+person 2 3 6 -2 17 3
!falling+piece 6 11 14 -2
!falling+pipe 7 4
!falling+railing 4 -2 6 16 14 -6
!falling+room 1 2 6 -6 7 -2 14 15
!falling+smoke 1 3 6 -3
!falling+soon 6 4
!falling+spark 2 -7 6 9
!falling+stuck 6 3
!falling+surface 6 -5 14 5 16 2
!falling+tobacco 16 2
!falling+tree 6 11 7 -2 14 -2
!falling+wall 2 2 7 2 14 4
!falling+water 6 -4 7 6
!falling+way 6 10 7 -2
!falling+we 2 2 14 2 17 2
!falling+wire 2 13 6 -7 10 -2
!falling+work 6 -2 9 3
!falling:0 0 -2 1 -2 2 -2 4 8 5 -2 6 17 7 -4 8 -2 10 -2 11 -2 13 -2 14 -2 18 -2
!falling:1 4 -2 6 15 8 -2 9 -3 10 -2 13 -2 14 7 17 -2 18 -2
!falling:2 6 10 8 3 14 -3
!falling:3 6 9
!falling:4 6 7 14 -2
!falling:5 1 -2 2 -2 4 -2 6 19 7 -2 8 -2 10 -2 13 9 14 -3 16 -3 17 -2 18 -2
!fire 1 37 3 -3 4 -4 5 -4 6 -4 7 -5 8 -3 9 -3 11 -4 12 -4 14 -4 15 -2 17 -4 18 6
!fire+above 1 5 16 9 18 -3
!fire+acute 1 3 4 -2
!fire+ajar 0 13 1 -9 16 -2
!fire+alarm 1 8 15 3 17 -2
!fire+appliance 0 -2 1 9 2 -2 13 6 18 -4
!fire+battery 15 11 18 -3
!fire+broken 2 4
!fire+burn 0 -2 1 11 10 7 13 6 14 -2 16 -4 18 -3
!fire+burnt 1 12 16 -3
!fire+cabin 1 7 12 -4
!fire+ceiling 1 6 6 -3
!fire+cellar 0 6 1 13 2 -2 4 -2 13 -2 16 -3 18 -3
!fire+collapse 1 5
!fire+denied 1 -4 10 4 13 4
!fire+dirt 1 16 16 -10 18 -3
!fire+door 1 9 15 -3 16 4
!fire+entrance 1 2
!fire+fall 1 9 16 -4
!fire+fire 0 3 1 14 5 -2 7 -3 10 -2 11 -2 12 -2 14 -2 15 -2 16 -4 18 12
!fire+fitting 1 10 16 -2
!fire+flood 1 -6 7 -4 18 13
!fire+floor 1 7 6 -3
!fire+flow 1 7 13 -4
!fire+gas 1 -9 13 13 18 -2
!fire+heater 0 3 1 12 6 -2 11 -3 16 -4
!fire+help 1 -4 18 4
!fire+hot 1 2
!fire+ill 0 4
!fire+lamp 1 -11 10 20 16 -2
!fire+lift 1 13 12 -6 16 -2
!fire+little 1 2
!fire+loose 1 3 6 -3
!fire+meter 1 -3 2 6
!fire+monoxide 0 4 1 -2
!fire+much 1 13 2 -2 4 -2 16 -3
!fire+nobody 1 -2 15 3
!fire+noise 1 2
!fire+not-open 1 8 16 -3
!fire+open 16 5
!fire+paper 1 -11 18 15
!fire+past 18 4
!fire+person 4 -2 15 -2 16 15 18 -2
!fire+pipe 1 3
!fire+ringing 1 8 15 3 17 -2
!fire+room 1 12 6 -2 10 -2 15 -3 16 7 18 -2
!fire+safety 1 6
!fire+smell 0 6 1 10 2 2 10 -2 16 -6
!fire+smoke 1 11 4 -2 6 -2 10 -3 12 -2 13 -3 14 -2 16 8 18 5
!fire+socket 1 -7 2 12 10 -2
!fire+spark 1 -2 2 6
!fire+surface 1 4 16 -2
!fire+tobacco 1 -12 16 21
!fire+wall 1 3
!fire+way 1 9 6 -3 16 2 18 -2
!fire+we 0 6 1 10 16 -4 18 -4
!fire+wire 1 2
!fire:0 0 4 1 20 3 -2 4 -2 5 -2 6 -2 7 -4 8 -2 9 -2 10 -3 11 -3 12 -3 13 -2 14 -3 15 -3 16 -6 17 -2 18 16
!fire:1 0 -3 1 22 3 -2 4 -3 5 -3 6 -3 7 -3 8 -2 9 -2 10 3 11 -2 12 -3 14 -3 15 -3 16 6 17 -3 18 3
!fire:2 1 18 16 -5
!fire:3 0 4 1 -5 2 -2 4 -2 11 -2 16 -3 18 16
!fire:4 0 2 1 11 15 5 17 -2
!gas 0 39 1 -3 2 -2 7 -2 9 -3 10 -2 13 -4 14 -2 15 -2 16 -3 17 -2 18 -4
!gas+alarm 0 4 1 -2
!gas+appliance 0 6 9 -2 11 4 13 -5
!gas+basin 0 3
!gas+blocked 0 -6 11 8
!gas+broken 0 9
!gas+burnt 0 5 11 -3
!gas+ceiling 0 -2 16 3
!gas+cellar 0 7 16 -2
!gas+cold 0 -2 9 -2 11 7
!gas+dirt 0 3
!gas+door 11 2
!gas+fall 11 4
!gas+fire 0 4 1 -2
!gas+fitting 0 2
!gas+flow 0 3
!gas+gas 0 16 13 -3 16 -2 18 -2
!gas+gush 0 6 10 -3
!gas+heater 0 8
!gas+help 9 -2 11 6
!gas+hiss 0 3
!gas+hot 0 -3 9 -2 11 6
!gas+ill 0 9 1 -2
!gas+lamp 0 3
!gas+leak 0 8 13 -4
!gas+meter 0 4
!gas+monoxide 0 12 1 -2
!gas+much 11 4
!gas+noise 0 4 17 -2
!gas+not-stop 0 6
!gas+paper 11 3 18 -3
!gas+person 0 4 1 -2 9 -2 11 5
!gas+pipe 0 4 9 -2 11 4
!gas+power 0 2 2 -2 9 -2 10 -2 11 6
!gas+ringing 0 8 1 -2
!gas+rise 0 3 11 -2
!gas+room 0 4 11 3
!gas+smell 0 11 11 -2 16 -3 18 -2
!gas+sulphur 0 7 11 -2 16 -2
!gas+wall 0 4
!gas+water 0 2 9 -2 11 3
!gas+way 0 3
!gas+we 0 6
!gas+work 0 5 11 -3
!gas:0 0 25 11 -2 13 -2 16 -7 18 -4
!gas:1 0 26 2 -2 7 -2 9 -2 10 -3 13 -5 16 -4 18 -2
!gas:2 0 14 1 -3 9 -3 11 2
!gas:3 0 10
!gas:4 0 14 1 -3
!gas:5 0 21 1 -3 11 -3 15 -2
!medical 1 3 2 -3 3 -3 4 41 5 -4 6 -4 7 -3 8 -3 9 -3 10 -3 11 -4 12 -3 13 -3 14 -4 15 -3 16 -4 17 -4 18 5
!medical+above 4 2
!medical+acute 4 16 9 -2 18 5
!medical+blocked 4 -13 18 17
!medical+ceiling 16 2
!medical+cellar 1 3
!medical+collapse 4 8 18 -2
!medical+dirt 4 4
!medical+fall 4 11 18 -2
!medical+flow 4 5 18 -2
!medical+heater 0 13 4 -6 11 -2
!medical+injured 4 7 6 -2 18 9
!medical+lifeless 0 7 1 -3 4 13 5 -2 11 -2 12 -2 16 -3 18 -2
!medical+lift 4 5 12 -2
!medical+loose 16 2
!medical+lying 4 10 16 -3
!medical+masonry 4 5
!medical+much 4 9 6 -2 18 -3
!medical+not-breathe 0 -2 1 11 4 9 6 -2 18 -3
!medical+not-move 4 4
!medical+not-rise 4 6
!medical+open 4 2
!medical+paper 4 -14 18 16
!medical+past 4 -6 18 8
!medical+person 0 4 4 14 5 -2 12 -2 16 -2 17 -2
!medical+room 4 9 18 -2
!medical+routine 4 -7 18 8
!medical+smoke 1 3 4 -2
!medical+surface 16 2
!medical+tobacco 16 2
!medical+wall 4 2
!medical+way 1 14 6 -2 16 -2
!medical+we 0 8 1 -2 4 -4 6 -2 11 -2 18 7
!medical:0 0 6 1 8 2 -2 3 -2 4 23 5 -3 6 -3 7 -2 8 -2 9 -2 10 -2 11 -3 12 -3 13 -2 14 -2 15 -2 16 -3 17 -2 18 -4
!medical:1 0 -2 2 -2 3 -2 4 24 5 -2 6 -2 7 -2 8 -2 9 -2 10 -2 11 -2 12 -2 13 -2 14 -2 15 -2 16 -2 17 -2 18 7
!medical:2 1 -2 4 16 6 -3 7 -2 11 -2 14 -2 16 -2 17 -2 18 10
!medical:3 4 7
!medical:4 4 14 18 -4
!trapped 0 -2 1 -2 2 -2 4 -2 5 33 6 -2 7 -2 9 -2 10 -2 11 -2 12 -6 13 -2 14 -3 15 -2 16 -3 17 -2 18 4
!trapped+above 5 2
!trapped+basin 5 4
!trapped+broken 5 6 15 -2
!trapped+cabin 5 13 12 -8
!trapped+calling 5 4 12 -3
!trapped+cellar 5 7
!trapped+close 5 5
!trapped+dirt 5 4
!trapped+door 5 6 12 2
!trapped+fall 5 8 14 -2
!trapped+fitting 5 8 14 -2
!trapped+help 5 7 12 -5
!trapped+inside 12 5
!trapped+key 5 6 15 -2
!trapped+lamp 5 -5 12 7
!trapped+lift 5 17 12 -6
!trapped+lock 5 5 8 3
!trapped+nobody 5 -12 12 15
!trapped+not-close 8 5
!trapped+not-leave 5 8 12 -2 14 -3 18 11
!trapped+not-move 5 8 12 -7
!trapped+not-open 5 3
!trapped+not-work 5 -12 18 19
!trapped+open 5 -4 12 5
!trapped+past 5 -10 12 11
!trapped+person 5 15 12 -4 18 -2
!trapped+piece 5 4
!trapped+room 5 7 8 3 18 -2
!trapped+stuck 5 10
!trapped+trapped 5 14 12 -2 15 -2 16 -2
!trapped+we 5 7 12 2 15 -2
!trapped:0 5 23 12 -3 15 -3 16 -3
!trapped:1 1 -2 4 -2 5 12 7 -2 9 -2 10 -2 12 -3 14 -4 15 -2 18 14
!trapped:2 5 12 12 3
!trapped:3 5 10 12 -3
!trapped:4 5 5 12 3
!trapped:5 5 2
!violence 0 -3 1 -3 2 -2 3 28 4 -3 5 -4 6 -2 7 -3 8 -3 9 -3 10 -3 11 -2 12 -3 13 -2 14 -3 15 -2 16 -4 17 3 18 14
!violence+above 3 -3 17 7
!violence+assault 3 21 5 -2 16 -2 18 -3
!violence+beating 3 5 5 -2 14 -2 16 -2 17 5 18 8
!violence+calling 3 16 17 -11 18 -2
!violence+cellar 3 6
!violence+dirt 3 2
!violence+door 17 11 18 -3
!violence+entrance 3 11 17 -2 18 -4
!violence+fall 3 3
!violence+floor 3 -3 17 7
!violence+flow 3 3 18 -2
!violence+help 3 19 17 -7 18 -5
!violence+hiss 3 9 17 -2 18 -3
!violence+intruder 3 6 8 -2
!violence+lift 3 3
!violence+noise 3 -6 17 -3 18 10
!violence+paper 3 -7 18 8
!violence+person 0 -2 1 -2 3 12 4 -2 5 -2 6 -2 7 -2 9 -2 14 -2 16 -3 17 2 18 12
!violence+ringing 3 4
!violence+room 3 -2 17 -3 18 9
!violence+routine 3 -3 18 6
!violence+threat 3 4 18 4
!violence+wall 3 -7 17 18 18 -4
!violence+way 3 15 8 -2 18 -2
!violence+we 3 13 5 -2 17 -2
!violence+weapon 3 12 8 -2 17 -4 18 8
!violence:0 1 -2 3 34 5 -3 6 -2 7 -2 9 -2 10 -2 12 -2 14 -2 16 -3 17 -2 18 -4
!violence:1 1 -2 3 18 4 -2 5 -2 8 -3 16 -2 17 -5 18 10
!violence:2 0 -2 1 -2 2 -2 3 10 4 -2 5 -3 7 -2 8 -2 9 -2 10 -2 11 -2 12 -2 14 -2 16 -2 17 7 18 12
!water 0 -3 1 -4 3 -3 4 -3 5 -3 6 -3 7 29 8 -3 9 6 10 -2 11 -4 12 -3 13 -3 15 -3 17 3
!water+above 6 7
!water+appliance 7 2 9 3 11 3 13 -4
!water+basin 7 8 9 4
!water+beating 7 3 9 -2
!water+blocked 7 -8 9 12 13 -2
!water+broken 7 7 9 -6
!water+burst 7 15 11 -4
!water+ceiling 2 4 6 -2 7 8 9 -8 14 5
!water+cellar 7 10 16 -2
!water+close 7 -2 9 3
!water+cold 7 -5 9 5 11 2
!water+dirt 7 -7 16 17
!water+door 7 5 9 -4
!water+drip 9 3
!water+fall 7 -2 9 5 16 2
!water+fire 1 -6 7 -4 18 13
!water+fitting 7 -3 9 4 14 7 18 -5
!water+flood 1 -3 6 -2 7 14 9 -4 10 -2 13 -2 14 2 16 3 17 -2 18 5
!water+floor 7 8 9 2 14 -2
!water+flow 7 10 9 -7 14 -2 17 7
!water+gas 0 4 9 -2 10 -2 11 3
!water+gush 2 -3 7 12 10 3 14 -2 16 -2 17 4 18 -2
!water+heater 7 10 9 5 11 -8
!water+help 7 -9 9 15
!water+hiss 7 2
!water+hot 7 -4 9 2 11 3
!water+lamp 2 8 7 -4
!water+leak 9 8 14 -2
!water+leave 7 4 9 -3
!water+little 7 -6 9 10 14 -2
!water+loose 6 -2 9 5
!water+lying 7 -3 16 4
!water+meter 2 -3 7 -2 10 8
!water+move 7 4
!water+much 7 11 11 -2
!water+nobody 7 3 9 2
!water+noise 7 -3 17 4
!water+not-close 7 11 9 -7
!water+not-open 7 6 9 -3
!water+not-stop 7 10 9 -7
!water+open 7 -3 9 2 17 3
!water+paper 7 5
!water+past 7 -15 9 6 14 10 18 7
!water+person 7 -9 9 -4 11 2 16 -2 17 24
!water+piece 6 9 7 -4
!water+pipe 7 8 9 2
!water+power 0 3 2 -4 7 -3 9 -4 10 10 11 2
!water+room 7 21 9 -7 10 2 14 -2 18 -3
!water+routine 7 -3 14 11 18 -6
!water+sewage 7 9 9 -4
!water+socket 2 8 7 -4 10 -2
!water+surface 7 -5 9 2 14 9
!water+tree 7 -2 16 3
!water+wall 7 6 9 -2
!water+water 7 13 16 -2
!water+way 6 -2 7 4 9 5 11 -2 14 -2 16 -2 17 7
!water+we 6 4 9 7 17 -2 18 -2
!water+wet 7 7 9 2 14 -2
!water+work 7 -5 9 6
!water:0 0 -2 1 -5 3 -2 4 -2 5 -2 6 -2 7 22 8 -2 9 -6 10 -3 11 -2 12 -2 13 -3 14 2 15 -2 16 6 17 -3 18 6
!water:1 1 -2 2 -4 3 -2 4 -2 5 -2 7 18 10 4 11 -2 12 -2 14 -3 15 -2 16 -2 17 4 18 -3
!water:2 7 19 9 3 11 -5 14 -2 18 -2
!water:3 7 18 9 -10
!water:4 7 12 9 5 14 -2
!water:5 2 2 6 -2 7 12 9 3 10 -2 11 -2 13 -2 16 -3 17 4
=above 0 -3 1 3 2 -4 3 -3 4 4 5 3 6 24 8 -3 9 -7 10 -5 11 -6 12 -4 13 -4 14 18 15 -6 16 9 17 -4 18 -12
=acute 0 -2 2 -2 3 -2 4 21 5 -2 7 -2 9 -2 10 -2 11 -2 12 -2 14 -2 15 -2 16 -2 17 -2 18 7
=ajar 0 5 1 -7 3 -2 4 -2 5 -2 6 -2 7 -2 8 46 9 -3 10 -3 11 -2 12 -2 13 -2 14 -5 15 -4 16 -4 17 -2 18 -8
=alarm 1 4 2 -2 3 -2 4 -2 5 2 6 -3 7 -2 8 -2 9 -5 10 -4 11 -5 13 -3 14 -6 15 34 16 -6 17 17 18 -14
=appliance 0 2 2 16 3 -3 4 -3 5 -4 6 -5 7 -3 8 -4 9 -13 10 -3 11 -8 12 -5 13 87 14 -13 15 -7 16 -7 17 -8 18 -17
=assault 3 29 5 -2 7 -2 12 -2 16 -3 17 -2 18 -4
=bare 2 12 10 -5
=basin 0 -3 1 -3 2 4 3 -2 5 -3 6 -3 7 4 8 -3 9 59 10 -6 11 -6 12 -4 13 -2 14 -8 15 -6 16 -4 17 -4 18 -11
=battery 9 -2 10 -2 14 -3 15 28 16 -3 17 -2 18 -5
=beating 0 -2 1 -3 3 15 4 -2 5 -3 6 3 8 -2 9 -4 10 -4 11 -4 12 -2 14 2 15 -3 16 -5 17 14 18 2
=blocked 0 -4 1 -2 2 -2 4 -8 5 -3 6 -3 7 2 9 22 10 -3 11 6 12 8 13 -3 14 -6 15 4 16 -3 17 -3
=breathe 0 9 1 17 3 -2 4 21 5 -2 9 -3 10 -2 11 -2 12 -2 14 -3 15 -3 16 -11 17 -3 18 -8
=broken 2 -2 3 -3 6 -3 8 7 9 10 10 4 11 -3 12 2 13 -3 14 8 16 -5 17 -6 18 -2
=burn 0 -2 1 14 5 -2 7 -2 9 -2 10 9 11 -2 13 7 14 -2 15 -2 16 -5 17 -2 18 -4
=burnt 1 10 2 6 10 7 11 -4 14 -2 16 -4 18 -2
=burst 6 16 7 15 10 -2 11 -5 12 -2 14 -6 15 -2 16 -2 17 -2
=cabin 0 -2 5 6 9 -3 10 -2 11 -3 12 12 13 -2 14 -3 15 -3 16 13 17 -2 18 -5
=calling 0 -3 1 -2 2 -2 3 6 4 -2 5 9 6 -2 7 -3 8 -2 9 12 10 -4 11 -4 12 -7 13 -3 14 -6 15 -6 16 -6 17 39 18 -12
=ceiling 0 -3 2 2 3 -2 4 -3 5 -3 6 12 7 10 8 -2 10 -5 11 -4 12 -3 13 -3 14 19 15 -5 16 2 17 -2 18 -12
=cellar 1 2 2 -2 3 -2 4 -3 5 4 7 21 8 -4 9 -7 10 11 11 -8 13 -3 14 3 16 11 17 -6 18 -15
=close 0 -2 1 -3 2 -3 3 -2 4 -2 5 8 6 -4 7 -4 10 3 11 -5 12 -2 13 -4 14 -7 15 13 16 -5 17 2 18 17
=cold 0 -3 1 -2 2 -2 3 -2 4 -2 5 4 6 -2 7 -5 8 -2 10 -4 11 47 12 -3 13 7 14 -6 15 -5 16 -5 17 -4 18 -12
=collapse 0 -2 2 -2 3 -2 4 25 5 -3 7 -3 8 -2 9 -6 10 -5 11 -4 12 -3 13 2 14 7 15 -5 16 -5 17 -4 18 13
=crack 0 -2 1 -2 2 -2 4 -2 5 -2 7 -2 9 -4 10 -3 11 -3 12 -2 13 7 14 36 15 -3 16 -4 17 -3 18 -8
=denied 0 -3 1 -5 2 -3 3 -2 4 -2 5 -4 6 -3 7 -3 9 -3 10 4 11 2 12 -2 13 2 14 -9 15 -7 16 -6 18 43
=dirt 0 -3 1 12 2 -3 3 -2 4 -2 5 -2 6 -6 7 -6 8 -4 9 -5 10 -6 11 -4 12 -4 13 -2 14 -7 15 -7 16 69 17 -5 18 -13
=door 0 -5 1 5 2 -4 4 -4 5 13 7 -4 8 5 9 -9 10 -7 11 -6 12 -2 13 -2 14 20 15 7 16 -4 17 4 18 -10
=drip 0 -2 2 2 6 -2 7 -2 9 25 10 -3 11 6 13 -2 14 -4 15 -2 16 -2 17 -2 18 -5
=entrance 0 -3 1 -3 2 -4 3 4 4 -3 5 -4 6 8 7 -3 8 19 9 -6 11 -5 12 -4 13 -4 14 13 16 4 18 -10
=fall 0 3 1 -3 2 -3 3 -2 4 10 6 15 7 2 8 -3 9 -3 12 -4 14 12 15 -5 16 -2 17 -4 18 -12
=fire 0 3 1 18 3 -2 4 -2 5 -2 6 -2 7 -4 8 -2 9 -2 10 -3 11 -3 12 -3 13 -2 14 -2 15 -2 16 -5 17 -2 18 14
=fitting 0 -3 1 20 2 -2 3 -3 4 2 5 -2 6 -3 7 -5 8 8 9 -5 10 -6 11 -5 12 -5 14 33 16 -4 17 -3 18 -15
=flood 0 -2 1 -4 3 -2 4 -2 5 -2 6 -2 7 19 8 -2 9 -5 10 -3 11 -2 12 -2 13 -2 14 2 15 -2 16 5 17 -3 18 6
=floor 0 -2 1 2 2 -5 3 -3 4 -2 6 -2 7 8 8 -2 10 -2 11 -3 12 5 13 -3 14 10 15 -3 16 3 17 4 18 -6
=flow 2 2 5 -2 6 -2 7 8 9 8 10 -3 14 -3 15 -2 16 -3 17 5 18 -6
=gas 0 19 1 -5 2 -3 3 -2 4 -2 5 -2 6 -2 7 -3 8 -2 9 -6 10 -5 11 2 12 -3 13 3 14 -6 15 -5 16 -5 17 -4 18 30
=gush 2 -4 7 15 10 3 11 -2 14 -3 16 -2 17 4 18 -3
=heater 0 9 2 -3 3 -3 4 -4 6 -4 8 -3 9 -7 10 -6 11 69 12 -5 14 -8 15 -7 16 -2 17 -7 18 -18
=help 0 -3 1 -4 2 -2 3 7 4 -2 5 4 7 -6 8 -2 9 7 10 -2 11 8 12 -3 13 -4 14 -9 15 -6 16 -5 17 -7 18 29
=hiss 0 32 1 -2 3 5 9 -5 10 -2 11 3 12 -2 13 -7 14 -3 15 -2 16 -2 17 -4 18 -6
=hold 1 -2 5 -2 6 36 8 -2 9 -2 10 -3 11 -2 12 -2 13 -2 14 -7 15 -4 16 -3 17 -3 18 2
=hot 0 -3 1 5 5 -2 7 -4 9 10 10 4 11 7 12 -2 13 7 14 -4 15 -2 16 -4 17 -2 18 -6
=hotWater 0 -2 1 -2 2 -2 3 -2 4 -2 5 -2 6 -2 7 -2 8 -2 10 -4 11 62 12 -3 13 -3 14 -7 15 -5 16 -4 17 -4 18 -14
=ice 1 -2 4 -2 6 16 7 -2 8 -2 13 8 14 -2 16 -2 17 -2
=ill 0 17 9 -3 10 -2 11 -2 14 -2 17 2
=injured 0 -2 1 -2 4 8 5 -2 6 -3 7 -2 9 -3 10 -2 11 4 12 -2 13 -2 14 -5 15 -3 17 -3 18 20
=inside 5 24 6 -2 9 -2 10 -2 11 -2 12 4 13 2 14 -3 15 -2 16 -2 17 -2 18 -7
=intruder 0 -2 1 -2 2 -2 4 -2 5 -3 6 -3 7 -3 8 11 9 -5 10 -5 11 -4 12 -3 13 -3 14 -11 15 59 16 -6 17 -5 18 -12
=key 0 -3 1 -3 3 -3 4 -3 5 -3 6 -4 7 -3 8 -3 9 -7 10 4 11 -2 12 -5 13 -5 14 -13 15 78 16 -6 17 -6 18 -11
=lamp 0 -2 1 -8 2 4 3 -3 4 -3 5 -6 6 -3 7 -5 8 -4 9 -7 10 66 11 8 14 -3 15 -7 16 -8 17 -5 18 -16
=leak 1 -2 2 -2 3 -2 4 -2 5 -2 6 -3 7 5 8 -2 9 40 10 -4 12 -2 14 -2 15 -4 16 -4 17 -3 18 -11
=leave 5 14 6 -2 7 2 8 8 9 -6 10 4 11 -3 12 -5 13 -2 14 -9 16 -3 17 -3 18 10
=lifeless 0 9 1 -3 4 17 5 -2 11 -2 12 -2 16 -3 18 -2
=lift 0 -4 1 -2 2 -4 3 -3 4 -3 5 24 6 -4 7 -4 8 -4 9 -8 10 -4 11 -6 12 69 13 -5 14 -11 15 -7 17 -7 18 -17
=little 0 -2 2 -2 3 -2 4 -2 5 -3 6 9 7 -6 8 -2 9 9 10 11 14 2 15 9 16 -5 17 -4 18 -10
=lock 0 -2 1 -2 2 -2 4 -2 6 -2 7 -2 8 21 9 -4 10 -4 11 -3 12 -2 13 -2 14 -11 15 23 16 -3 17 -3
=loose 0 -2 1 -2 2 -3 3 -2 4 -3 5 3 6 19 7 -3 8 -3 9 13 11 -2 12 -2 13 -3 14 10 16 -6 17 -4 18 -9
=lying 0 -2 1 -2 2 21 4 9 5 -2 6 -2 7 -4 9 -3 10 -6 11 -2 12 -2 13 -2 14 -3 15 -3 16 12 17 -2 18 -5
=masonry 0 -2 1 -3 2 -2 3 -2 5 -3 6 29 7 -3 9 -4 10 -4 11 -4 14 18 15 -4 16 -3 17 -3 18 -6
=meter 0 2 1 -3 2 -4 7 -3 9 10 10 4 11 -3 14 -2 16 -2 17 -2 18 11
=monoxide 0 17 1 -3 11 -2
=move 5 -2 7 3 9 -4 10 -2 11 -2 12 3 14 -2 15 -2 16 -2 17 -2 18 18
=much 0 -3 1 5 2 -4 3 -2 5 -3 6 7 7 7 8 -2 10 -4 11 -3 13 -3 14 -4 15 -4 17 7 18 4
=nobody 0 -2 1 -3 2 -2 4 -2 5 -12 6 -2 8 -2 9 3 10 -3 11 -4 12 16 13 -3 14 -6 15 -3 17 -3 18 28
=noise 0 -2 1 -3 2 -5 3 -5 4 -3 5 -4 6 -4 7 -4 8 -5 9 -7 10 -5 13 2 14 -10 15 -7 16 -7 17 85 18 -17
=not-breathe 0 -2 1 13 4 11 6 -3 10 -2 14 -2 18 -3
=not-close 0 -2 1 -3 2 -2 3 -2 4 -2 5 -3 6 -2 8 12 9 -4 10 -2 11 -2 12 3 13 3 14 16 15 -3 16 -3 18 -3
=not-hold 5 -3 8 18 10 -2 12 6 14 -2 15 -3 16 -3 18 -2
=not-leave 1 -2 5 10 9 -2 10 -2 12 -3 14 -3 15 -2 18 13
=not-move 4 4 5 10 9 -2 10 -2 12 8 14 -2 15 -2 16 -2 18 -4
=not-open 1 3 5 13 6 -2 7 2 9 -3 10 -2 11 -2 12 -4 13 3 14 7 15 5 16 -8 17 -2 18 -4
=not-rise 0 -2 4 53 5 -2 6 -2 7 -2 9 -9 10 -3 11 -3 12 -2 13 -2 14 -5 15 -4 16 -3 17 -2 18 -8
=not-stop 0 3 6 -2 7 27 9 -8 10 -2 11 3 13 -2 14 -3 15 -2 16 -2 18 -4
=not-work 0 -2 1 -2 2 -3 3 -2 4 -2 5 -2 6 -3 7 -2 10 11 11 4 12 6 13 8 14 -3 15 2 16 -5 17 -3 18 -2
=open 1 4 2 -3 5 -4 6 -2 7 -3 10 -2 13 -2 14 7 15 -3 16 21 17 -2 18 -8
=paper 0 -2 1 -7 2 -7 3 -4 4 -8 5 -2 6 -2 9 -6 10 -3 12 -2 13 -2 14 -5 15 -4 16 -3 17 -3 18 63
=past 0 -2 1 -2 2 -2 4 -4 6 -2 7 -11 8 -2 10 -3 11 -3 12 3 13 -2 14 8 15 -3 16 6 17 -3 18 22
=person 1 3 2 -3 3 4 4 8 5 8 6 -3 7 -3 8 -3 9 -4 10 -5 11 -4 13 -4 14 -10 15 -2 16 3 17 12 18 2
=pest 1 -2 5 -2 6 -3 7 -2 9 -3 10 -3 11 -2 12 -2 13 -2 14 -8 15 -3 16 45 17 -2 18 -7
=piece 4 -2 6 11 7 -3 10 -2 11 -2 13 3 15 -2
=pipe 0 14 1 -2 2 -4 3 -2 4 -2 5 -3 6 -4 7 14 8 -2 9 31 12 -3 13 -4 14 -7 15 -5 16 -5 17 -6 18 -11
=power 0 -2 1 -2 2 20 3 -2 4 -2 5 -3 6 -3 7 -5 8 -2 9 -8 10 48 12 -3 13 -2 14 -9 15 -5 16 -5 17 -4 18 -10
=railing 0 -2 1 -2 4 -3 5 -2 6 12 7 -2 8 -2 9 -3 10 -3 11 -3 13 -2 14 35 15 -4 16 -4 17 -3 18 -10
=ringing 0 4 1 6 2 -2 3 2 4 -2 5 6 6 -2 7 -2 8 -2 9 -3 10 -2 11 -3 12 -7 13 3 14 -3 16 -5 17 14 18 -7
=rise 0 4 11 -3
=room 0 4 2 -3 3 2 6 -4 7 8 8 4 9 -4 10 5 11 5 12 -4 14 3 15 -3 16 -2 17 -5 18 -2
=routine 0 -3 1 -3 2 -4 3 -3 4 -5 5 -5 6 -4 7 -4 8 -3 9 -2 10 10 11 2 12 6 13 -4 14 -7 15 4 16 -8 17 -6 18 39
=safety 0 -3 1 2 2 -2 3 -2 4 -2 5 -3 6 -3 7 -3 8 -2 9 -6 10 -6 11 -5 12 -4 13 -4 14 7 15 45 16 -5 17 -5 18 3
=sewage 7 28 9 -15 18 -2
=shock 2 21 9 -4 10 -3 11 -2 12 3 13 -3 14 -2 15 -2 17 -2 18 4
=smell 0 11 1 2 2 2 3 -2 4 -2 5 -3 6 -3 7 -3 8 -2 9 3 10 -5 12 -5 14 -6 15 -4 16 32 17 -3 18 -10
=smoke 0 -2 1 15 4 -2 5 -2 6 -3 7 -2 10 -4 11 -2 12 -2 13 -4 14 -2 15 -2 16 11 17 -2 18 6
=socket 0 -3 1 -5 2 19 3 -2 4 -2 5 -3 6 -3 7 -4 8 -3 9 -4 10 62 11 -5 12 -4 13 -8 14 -8 15 -6 16 -5 17 -4 18 -13
=soon 6 26 9 -2 10 2 11 -2 12 -2 14 -5 15 -2 16 -3 17 -2
=spark 0 -2 1 3 2 9 3 -2 4 -2 5 -2 7 -2 8 -2 9 -2 10 -4 12 -2 14 -3 15 -2 16 -3 17 4 18 10
=squeak 0 -2 1 -3 2 -2 3 -2 4 -2 5 -2 6 3 7 -4 8 -3 9 -6 10 17 11 -6 12 4 13 2 14 25 15 -13 16 -6 17 14 18 -15
=stop 0 -2 9 3 18 9
=stuck 0 -2 1 -2 2 2 3 -2 4 -2 5 9 7 -2 8 -2 9 -2 10 2 11 -3 13 5 14 12 15 -3 16 -3 17 -2 18 -4
=sulphur 0 6 11 -2 14 -3 16 15 17 -2 18 -3
=surface 0 -2 2 -2 3 -2 4 -2 5 -3 6 -5 7 -6 8 -2 9 -5 10 -4 11 -5 12 -3 14 65 15 -5 17 -4 18 -13
=threat 0 -2 1 -2 2 -2 3 53 4 -2 5 -3 6 -2 7 -2 8 -2 9 -3 10 -3 11 -3 12 -2 13 -2 14 -7 15 -5 16 -3 17 -4 18 -5
=tobacco 0 -2 1 -11 2 -2 4 -2 5 -2 6 -3 9 -3 10 -3 11 -2 12 -3 13 -2 14 -6 15 -3 16 45 17 6 18 -6
=touch 2 26 10 -2 13 -10 18 -3
=trapped 5 19 12 -3 15 -3 16 -2
=tree 0 -2 1 -2 2 -2 4 -2 5 -2 6 6 7 -3 8 -2 9 -4 10 -9 11 -4 12 -3 13 -2 14 28 15 -3 16 2 17 -3 18 8
=wall 1 -3 3 -5 4 -2 5 -4 6 16 7 12 8 -3 9 -7 10 -6 11 -6 12 -2 13 -4 14 20 15 -6 16 18 18 -17
=water 1 -3 3 -2 4 -3 5 -3 6 -4 7 12 8 -3 9 54 10 -6 11 -3 12 -4 14 -7 15 -6 16 -6 17 -5 18 -13
=way 0 -3 1 7 2 -3 3 5 4 -2 5 -4 6 9 7 -2 9 -5 10 7 11 -6 12 -2 13 -4 14 -4 15 -5 16 26 17 -4 18 -11
=we 0 2 1 4 2 2 3 2 4 -5 5 13 7 4 8 -4 11 -2 12 -3 13 -5 14 -9 15 -5 16 -3 18 11
=weapon 1 -2 3 13 8 -2 13 4 16 -2 17 -4 18 8
=wet 0 -2 1 -2 4 -2 5 -2 6 -2 7 20 8 -2 9 -2 10 -4 11 -6 12 -2 13 -2 14 21 15 -4 16 7 17 -3 18 -11
=wire 0 -2 2 24 4 -2 5 -2 6 -6 7 -2 8 -3 9 -3 10 36 11 -3 12 -2 13 -2 14 -5 15 -4 16 -4 17 -3 18 -14
=work 0 2 5 -3 6 -3 7 -4 9 2 10 13 11 -4 12 2 14 5 15 -2 16 -2 17 -2
above+acute 4 4
above+appliance 6 8 13 -4
above+beating 3 -5 17 10 18 -2
above+blocked 6 -2 9 3
above+broken 6 4 9 -2 13 -3 14 11
above+burn 1 7
above+burst 6 19 14 -8 18 -2
above+close 5 25 6 -2 9 -2 11 -4 14 5 15 -3 16 -3 17 -2 18 -6
above+cold 5 24 11 -4 14 -3 15 -3 16 -2 18 -3
above+crack 6 6 14 2
above+dirt 6 -6 14 18
above+door 1 -7 5 3 8 -2 14 11 16 6 18 -3
above+entrance 6 3
above+fall 4 15 14 -4 16 2
above+fire 1 21 14 -2 16 -2 18 -6
above+floor 3 -4 6 -2 14 8 17 8 18 -3
above+flow 1 3
above+gush 6 11
above+heater 1 2 9 -2 11 -5 14 13 16 -2
above+hold 6 20 14 -3 16 -2 17 -2 18 -3
above+ice 6 2
above+leak 6 -2 7 19 9 -6 11 -6 14 10 16 -2 18 -2
above+little 6 24 9 -5 10 -2 11 -6 14 9 15 -2 16 -3 18 -3
above+loose 6 26 13 -2 14 -12
above+masonry 4 -2 6 17 9 -2 10 -2 11 -2 14 15 15 -2 16 -5 17 -2 18 -5
above+much 1 14 2 -4 6 3 14 -2 16 -2
above+not-close 8 -3 14 7
above+not-open 14 16 16 -7
above+open 1 8 2 -3 16 2
above+person 1 -10 3 -2 6 8 14 -2 16 10 17 2 18 -2
above+pest 6 -3 9 -2 10 -2 11 -2 14 -7 15 -2 16 34 17 -2 18 -5
above+piece 4 -2 6 15 7 -4 14 -2
above+railing 6 7
above+room 1 -4 6 -2 7 26 9 -4 10 -2 14 -6 16 2 18 -2
above+safety 1 7
above+smoke 1 -13 16 17
above+spark 1 11 2 -4
above+surface 14 4
above+tobacco 1 -2 14 -4 15 -2 16 24 17 -2 18 -3
above+trapped 5 5
above+tree 4 -2 6 9 14 -2
above+wall 6 27 14 -11 16 -3 18 -2
above+water 6 -2 9 3
above+way 6 6 16 -3
above+we 4 -2 5 5 6 23 7 -6 9 -2 14 -6 16 -2 17 -2 18 -4
above+work 5 -2 6 -4 9 3 14 11 18 -3
acute+blocked 4 -13 18 17
acute+cellar 1 6 4 -5
acute+much 1 3 4 -2
acute+open 4 4
acute+paper 4 -11 18 13
acute+past 4 -10 18 12
acute+person 1 2 4 11
acute+room 4 9 18 -2
acute+routine 4 -9 18 11
acute+smoke 1 3 4 -2
acute+we 4 9 18 -2
ajar+blocked 8 5
ajar+broken 8 3
ajar+cellar 0 13 1 -9 16 -2
ajar+door 8 9 14 -2
ajar+entrance 8 8
ajar+fire 0 16 1 -11 16 -3
ajar+lock 8 3
ajar+not-close 8 8 14 -2
ajar+not-open 8 5
ajar+not-work 8 3
ajar+person 8 2
ajar+smell 0 13 1 -9 16 -2
ajar+way 2 6 8 4 10 -2 16 -2
ajar+we 0 10 1 -7 2 7 8 -4 16 -2
ajar+wire 2 8 8 -4
alarm+battery 1 -9 14 -2 15 25 17 -2 18 -2
alarm+cabin 5 12 12 -6 16 -2
alarm+calling 9 -2 14 -2 15 -5 17 21 18 -3
alarm+door 1 8 15 -3
alarm+gas 0 2
alarm+heater 5 12 12 -6 16 -2
alarm+lamp 12 14 15 -4
alarm+lift 5 7 10 -6 11 -2 12 10 15 -2 16 -2
alarm+monoxide 0 8 1 -4 15 -2
alarm+nobody 1 -4 15 5
alarm+not-work 10 11 15 -3
alarm+person 1 6 5 9 12 -5 15 4 16 -2 18 -4
alarm+ringing 0 2 1 8 15 6 17 -2
alarm+room 1 9 15 9 18 -6
alarm+routine 9 -2 10 -2 11 -2 12 -2 14 -3 15 38 17 -2 18 -17
alarm+smell 1 2
alarm+way 10 -2 15 18 16 -3 18 -2
alarm+we 10 -2 15 18 16 -3 18 -2
appliance+basin 2 13 7 -3 9 -14 13 16 18 -2
appliance+beating 2 -4 13 8
appliance+blocked 7 -4 9 8 13 -3
appliance+broken 0 4 6 4 13 12 14 -10
appliance+burn 1 -18 13 21
appliance+burnt 2 3
appliance+cellar 1 6 2 -2 7 -2 10 -2 13 13 16 -2 18 -2
appliance+cold 9 -4 11 -5 13 27 14 -2 18 -3
appliance+collapse 13 19 14 -2 18 -8
appliance+crack 13 19 14 -5 18 -3
appliance+denied 1 -3 11 -5 13 17 16 -2 18 -2
appliance+dirt 11 -7 13 14 16 -3
appliance+door 5 -2 8 -2 13 24 14 -8
appliance+drip 7 -3 9 4
appliance+fall 13 17 14 -2 18 -2
appliance+fire 0 -2 1 14 18 -5
appliance+fitting 13 18 14 -10
appliance+flood 7 9 13 -4
appliance+floor 9 4 13 -2
appliance+flow 1 8 9 -2 13 11 16 -2 18 -3
appliance+gas 0 4 1 -7 2 -4 9 -2 10 -2 11 5 13 16 18 -4
appliance+gush 7 2
appliance+heater 0 -2 9 2 11 -8 13 19 16 -2
appliance+help 9 -2 11 4
appliance+hiss 0 24 9 -3 13 -10 18 -2
appliance+hot 9 -3 10 -2 13 21 14 -2 18 -3
appliance+ice 6 -10 13 15
appliance+inside 13 3
appliance+lamp 10 -11 11 -2 13 25 18 -3
appliance+leak 0 9 7 -3 9 -5 13 9 14 -2
appliance+little 7 -2 13 7 14 -2
appliance+loose 6 4 13 -2
appliance+masonry 13 7
appliance+noise 13 29 17 -16 18 -2
appliance+not-close 8 -3 13 21 14 -8 18 -2
appliance+not-open 5 -2 13 12 14 -2
appliance+not-stop 0 3
appliance+not-work 9 -2 10 -5 11 -2 12 -2 13 29 14 -2 15 -2 18 -4
appliance+open 7 -3 9 4
appliance+paper 0 -3 11 5
appliance+person 9 -2 11 4
appliance+piece 13 8
appliance+pipe 0 2 11 3 13 -3
appliance+power 0 -3 9 -3 10 -3 11 7 13 5
appliance+ringing 13 16 14 -2 15 -2 18 -2
appliance+room 0 -2 7 3 13 11 18 -2
appliance+shock 2 12 13 -7
appliance+smell 2 -2 13 14 16 -4 18 -2
appliance+smoke 1 24 2 -2 13 -13 16 -2
appliance+socket 10 24 13 -13 18 -2
appliance+spark 2 -4 13 7
appliance+squeak 10 -2 13 22 14 -5 17 -2 18 -2
appliance+stuck 10 -4 13 23 14 -3 18 -3
appliance+surface 9 -3 13 10 14 -4
appliance+touch 2 27 13 -10 18 -3
appliance+water 0 9 2 -2 7 -3 9 -17 11 2 13 23 14 -3 18 -2
appliance+way 7 2
appliance+we 0 -2 2 23 9 -7 10 -2 13 2 16 -2 18 -3
appliance+weapon 13 7
appliance+wet 7 -2 9 3
appliance+work 10 6 13 6 18 -3
assault+cellar 3 11 7 -2
assault+dirt 3 5 16 -3
assault+fall 3 5
assault+help 3 2
assault+lift 3 6 5 -3 12 -2
assault+person 3 11 16 -2
assault+room 3 6
assault+way 3 10
assault+we 3 16 5 -2 12 -2 18 -2
bare+cellar 2 3 10 -3
bare+lamp 2 3 10 -3
bare+lying 2 2
bare+socket 2 4
bare+wall 2 2
bare+way 2 6 10 -3
bare+wire 2 12 10 -5
basin+beating 7 5 9 -3
basin+blocked 7 15 9 14 10 -2 11 -2 12 -2 13 -2 14 -2 15 -3 16 -2 17 -2 18 -6
basin+broken 4 11 7 4 8 -2 9 19 10 -3 11 -2 12 -2 13 -2 14 -5 15 -3 16 -2 17 -2 18 -6
basin+burst 7 3 9 3
basin+ceiling 7 5 9 -5
basin+cellar 7 -4 9 -13 16 23
basin+close 7 -3 9 21 15 -2 18 -6
basin+cold 7 -5 9 14 11 -3
basin+denied 9 9 18 -2
basin+dirt 9 2
basin+door 7 4 9 -4
basin+drip 7 -4 9 25 14 -2 18 -4
basin+fall 7 -4 9 5
basin+fitting 9 5 14 -2
basin+flood 7 18 9 -7 16 -2
basin+floor 7 -3 9 9
basin+flow 9 28 10 -2 11 -2 14 -3 15 -2 16 -2 17 -2 18 -5
basin+gas 0 6 9 -2
basin+gush 9 10
basin+heater 7 -6 9 12 13 -3
basin+help 9 3
basin+hot 7 -5 9 11 11 -3
basin+leak 7 -5 9 21 14 -2 18 -2
basin+leave 7 6 9 -5
basin+little 7 -4 9 12
basin+lock 5 7 9 -2
basin+loose 9 17 14 -3 18 -3
basin+much 7 -3 9 5
basin+nobody 9 23 12 -2 14 -2 18 -8
basin+not-close 7 9 9 -7
basin+not-leave 5 7 9 -2
basin+not-open 5 2 7 3 9 -2
basin+not-rise 4 25 9 -11 14 -2 18 -3
basin+not-stop 0 3 7 10 9 -3
basin+not-work 9 22 10 -2 13 -2 14 -2 15 -2 18 -5
basin+person 5 2 9 11 18 -2
basin+piece 9 9 10 -4 18 4
basin+pipe 7 -3 9 9
basin+power 2 5 7 4 9 -4
basin+room 9 20 10 -2 14 -2 18 -4
basin+sewage 7 24 9 -14 18 -2
basin+shock 2 15 9 -7
basin+smell 0 -2 2 -2 7 -2 9 26 10 -2 11 -2 13 -2 14 -3 15 -2 16 5 17 -2 18 -5
basin+socket 9 13 10 -4 18 -3
basin+squeak 7 -2 9 3
basin+stop 9 5
basin+stuck 9 9 10 -4 18 4
basin+surface 7 -3 9 4
basin+trapped 5 2
basin+water 7 10 13 5 14 -2 18 -2
basin+way 7 -2 9 4
basin+we 2 22 7 -5 9 2 13 -11 18 3
basin+wet 9 2
basin+work 7 -6 18 12
battery+broken 1 3
battery+fire 1 16 15 -2 18 -6
battery+much 1 2
battery+nobody 1 -4 15 5
battery+person 1 3
battery+ringing 1 -12 15 18
battery+room 1 2
battery+smoke 1 2
battery+way 1 2
beating+burst 7 5 9 -3
beating+calling 3 23 17 -16 18 -2
beating+door 3 -8 17 17 18 -4
beating+entrance 3 7 6 17 14 -5 16 -2 17 -4 18 -5
beating+fitting 14 23 15 -2 17 -2 18 -4
beating+floor 3 -5 17 11 18 -2
beating+gas 2 -4 13 8
beating+gush 7 5 9 -3
beating+heater 2 5 11 -2
beating+help 3 23 17 -9 18 -7
beating+hiss 3 13 17 -4 18 -4
beating+loose 6 2
beating+masonry 6 20 14 -6 16 -2 18 -3
beating+paper 18 9
beating+person 0 -2 1 -2 3 7 4 -2 5 -2 6 -2 9 -2 14 -2 16 -2 17 8 18 10
beating+ringing 3 4
beating+routine 3 -5 17 -2 18 9
beating+shock 2 11 11 -2 18 -2
beating+spark 2 -4 13 8
beating+wall 3 -6 17 20 18 -5
beating+way 3 33 6 -3 10 -3 14 -2 15 -2 16 -4 17 -5 18 -4
beating+we 3 9 18 -7
bias 0 -2 3 -4 4 -2 5 -3 6 -2 8 -3 9 2 12 -3 13 -3 14 5 15 2 18 13
blocked+close 9 7 18 -2
blocked+denied 11 4
blocked+door 8 7 14 -2
blocked+drip 7 -3 9 4
blocked+fall 6 -3 7 -9 9 17
blocked+floor 7 -4 9 6 13 -2
blocked+flow 7 -2 9 6
blocked+heater 0 -4 11 22 13 -2 14 -2 18 -3
blocked+ill 0 -9 11 12
blocked+leak 9 5 13 -3
blocked+lift 5 -2 9 -3 11 -2 12 25 14 -2 15 -2 16 -2 18 -4
blocked+move 12 6
blocked+much 0 -7 7 -3 9 5 11 9 12 4
blocked+not-close 8 3
blocked+not-open 8 5
blocked+open 7 -3 9 4
blocked+person 8 4 9 9 14 -3 18 -2
blocked+room 9 8
blocked+safety 9 -3 14 -3 15 24 18 -8
blocked+sewage 7 21 9 -13 18 -2
blocked+water 6 -3 7 -9 9 32 11 -2 14 -2 18 -3
blocked+wet 7 -2 9 2
blocked+work 6 -2 9 3
breathe+dirt 1 22 16 -11 18 -2
breathe+hiss 0 16 9 -3 18 -2
breathe+person 1 -2 4 26 15 -2 17 -2 18 -7
breathe+pipe 0 16 9 -3 18 -2
breathe+smoke 1 2
broken+burn 1 -2 2 4
broken+cabin 5 -4 10 16 14 -2 16 -3
broken+ceiling 6 -2 9 33 10 -2 14 -7 15 -2 16 -2 18 -5
broken+cellar 15 7
broken+close 8 8 14 -6 15 8 18 -3
broken+denied 9 -2 10 -2 14 -2 15 -2 18 16
broken+dirt 1 24 8 -6 14 -2 16 -2 18 -6
broken+door 5 -3 6 -2 8 24 9 -3 10 -3 11 -2 12 -2 13 -2 14 12 15 -4 17 -2 18 -6
broken+entrance 6 -4 8 4 10 3 14 -6 15 -2 16 18
broken+fall 6 12 10 2 16 -2 18 -2
broken+fitting 0 -2 1 -3 2 -2 4 -2 5 -2 6 -3 8 -4 9 -4 10 -4 11 -3 12 -2 13 6 14 29 15 12 16 -3 17 -2 18 -8
broken+floor 12 2
broken+gas 0 15 7 -2 13 -2
broken+heater 9 -2 10 -2 11 22 14 -4 15 -2 18 -3
broken+help 6 16 10 -2 14 -4 18 -2
broken+intruder 8 10 15 -2 16 -3
broken+key 5 5 9 -2 10 -2 11 -2 14 -3 15 21 18 -4
broken+lamp 8 -4 10 35 12 -14 14 -3 16 -2 18 -2
broken+leave 2 2 8 19 10 -3 15 -7 18 -3
broken+lift 2 -2 5 8 9 -3 10 7 11 -2 12 24 13 -2 14 -5 15 -4 16 -5 17 -2 18 -6
broken+lock 8 15 9 -2 10 -2 14 -11 15 18 16 -2 18 -4
broken+loose 6 19 8 -3 13 -4 14 -7 16 -2
broken+masonry 6 -8 8 10 14 6 16 2
broken+much 1 2
broken+not-rise 4 19 9 -8 18 -2
broken+not-stop 0 3 7 20 9 -8 14 -2 18 -2
broken+open 6 -3 8 8 14 -2 16 -2
broken+past 5 12 9 -2 12 -11 14 23 15 -2 18 -12
broken+person 5 14 10 5 12 -11 18 -2
broken+pipe 0 5 7 21 9 -5 10 -2 11 -2 14 -3 15 -2 18 -3
broken+railing 6 3
broken+room 5 -3 7 -2 8 26 9 6 10 6 11 -2 14 -11 15 -3 16 -2 17 -2 18 -5
broken+shock 12 2
broken+smell 0 2 1 -2 2 4
broken+smoke 1 2
broken+socket 1 -2 2 2 9 -3 10 32 11 -2 14 -5 15 -3 16 -2 18 -5
broken+surface 14 2
broken+trapped 5 8 15 -4
broken+tree 6 8 8 -3
broken+wall 2 3 6 4 10 -3
broken+water 7 8 9 -2
broken+way 6 11 9 -3 10 -5 11 -2 14 26 15 -3 16 -6 18 -6
broken+we 1 24 5 5 9 -2 14 -2 15 -3 16 -9 18 -6
broken+wire 2 4 10 -4
burn+cellar 1 4 10 3
burn+collapse 1 5
burn+denied 1 -2 10 4
burn+dirt 1 10 16 -6
burn+door 1 3
burn+fall 1 5
burn+fitting 1 5
burn+floor 1 7
burn+lamp 1 -19 10 29 16 -2
burn+much 1 2 2 -2
burn+person 1 3
burn+room 1 15 10 -3 16 -2
burn+safety 1 9
burn+smell 1 3 2 5
burn+smoke 1 5 2 -2
burn+socket 1 -2 2 4
burn+tobacco 1 9 14 -2 16 -2
burn+way 1 2 2 -3 10 6 16 -3
burn+we 1 6 10 4 16 -3
burn+wire 1 4 2 -3
burnt+cellar 1 2
burnt+door 1 2 10 12 14 -3 18 -2
burnt+entrance 2 -7 10 8
burnt+floor 10 4
burnt+heater 0 9 11 -6
burnt+hot 1 2
burnt+ill 0 5 11 -3
burnt+lamp 2 -4 10 17 14 -2 16 -2 18 -2
burnt+much 1 7 16 -2
burnt+noise 1 2
burnt+not-open 1 3
burnt+past 1 5
burnt+pipe 1 3
burnt+power 2 -5 10 5
burnt+smell 1 16 16 -4
burnt+smoke 1 4
burnt+socket 1 -2 2 14 10 -5
burnt+spark 2 2
burnt+way 1 7 10 3 16 -4
burnt+we 1 4 16 -3
burnt+wire 2 7
burst+door 8 5
burst+gush 7 7 9 -3
burst+heater 7 18 11 -10
burst+intruder 8 5
burst+masonry 6 19 14 -8 18 -2
burst+much 6 23 9 -2 10 -2 14 -3 17 -3 18 -3
burst+not-hold 8 5
burst+paper 18 12
burst+past 7 -12 9 16
burst+person 7 2
burst+pipe 7 8 9 5
burst+squeak 6 23 7 -2 10 -2 14 -3 17 -3 18 -3
burst+water 7 12 9 -7
burst+way 7 8 9 -8
burst+we 7 3 9 -2
cabin+calling 5 7 12 -6
cabin+denied 5 -3 10 -7 12 11
cabin+dirt 12 -5 16 7
cabin+fire 1 12 12 -6 18 -2
cabin+fitting 12 -5 16 8
cabin+floor 10 -2 12 3
cabin+heater 5 17 11 -2 12 -8 16 -3
cabin+help 5 7 12 -5
cabin+inside 5 9 12 -8
cabin+lamp 5 -6 10 3 12 11 16 -2
cabin+lift 0 -2 4 -2 5 7 6 -2 9 -3 10 -2 11 -3 12 13 13 -2 14 -3 15 -3 16 14 17 -2 18 -5
cabin+loose 5 2 12 -2
cabin+not-leave 5 6 12 -3
cabin+not-move 5 12 12 -10
cabin+person 10 -3 11 -2 12 4 16 15 17 -2 18 -3
cabin+piece 5 7 12 -6
cabin+railing 5 -2 12 4
cabin+ringing 5 18 12 -11 16 -4
cabin+routine 5 -2 12 4
cabin+smell 5 -2 12 -14 16 24
cabin+stuck 12 3
cabin+tobacco 12 -5 16 11
cabin+trapped 5 6 12 -5
cabin+we 5 19 10 -5 12 -6 16 -2 18 -2
calling+help 3 8 5 9 12 -4 17 -7
calling+lift 5 28 12 -10 17 -6
calling+noise 17 8
calling+person 3 7 4 -2 5 13 9 -4 10 -2 11 -2 12 -6 13 -2 14 -3 15 -2 16 -3 17 21 18 -7
calling+pipe 0 -2 5 -2 7 -2 9 38 10 -2 11 -3 14 -3 15 -2 16 -2 17 -9 18 -5
calling+room 17 5
calling+tobacco 9 -2 14 -2 16 -4 17 20 18 -3
calm 0 -9 1 -10 2 -7 3 -8 4 -7 5 -6 6 -5 7 -6 8 -8 9 7 10 4 11 5 14 12 15 9 16 5 17 2 18 24
ceiling+cellar 2 5 6 15 7 -3 10 -2 14 -6 16 -2
ceiling+collapse 6 11 14 -7
ceiling+crack 9 -2 14 21 15 -2 16 -2 18 -4
ceiling+dirt 0 -3 6 -3 9 -2 11 -2 14 -6 16 29 18 -3
ceiling+drip 6 -2 7 15 9 -11
ceiling+fall 4 -3 6 26 7 -2 14 -8 16 -2
ceiling+fire 1 7 18 -2
ceiling+flood 7 -4 14 7
ceiling+flow 2 4 7 5 9 -4
ceiling+gush 7 7 17 -2
ceiling+heater 1 3 6 -3 16 2
ceiling+hiss 7 4 17 -2
ceiling+ill 0 -2 16 3
ceiling+lamp 2 12 7 -7 10 -2
ceiling+loose 1 2 2 4 6 2 7 4 9 -3 10 -2 14 -3
ceiling+masonry 6 18 7 -2 14 -4 16 -2 18 -2
ceiling+much 0 -2 7 8 9 -3 14 -3 16 4
ceiling+nobody 7 2
ceiling+not-breathe 16 2
ceiling+not-open 7 2
ceiling+past 7 -2 14 8
ceiling+person 6 -2 7 2 17 3
ceiling+piece 6 8 14 -4
ceiling+room 1 2 6 17 7 6 9 -6 14 -4
ceiling+smell 0 -3 16 5
ceiling+smoke 1 4 6 -4
ceiling+spark 2 -9 6 12
ceiling+stuck 6 5 14 -3
ceiling+surface 6 -3 7 -5 9 -3 14 27 16 -2 18 -3
ceiling+tobacco 6 -2 16 3
ceiling+wall 6 -5 14 6
ceiling+water 2 6 7 2 9 -6 14 6
ceiling+way 1 4
ceiling+we 6 -2 16 2 17 4
ceiling+wet 7 5 9 -2
ceiling+wire 2 15 6 -8 10 -2
cellar+collapse 4 3
cellar+dirt 5 2
cellar+door 1 -4 5 25 6 -2 7 -4 8 -4 9 -2 10 -4 11 -3 12 -2 13 -2 14 24 15 -5 16 -4 17 -3 18 -6
cellar+drip 7 -3 9 17
cellar+fall 5 20 14 -11
cellar+fire 0 7 1 16 10 -2 13 -3 16 -3 18 -5
cellar+fitting 8 -3 14 13
cellar+flood 7 17 14 -2 16 -3
cellar+floor 14 3
cellar+gas 0 10 17 -2
cellar+heater 5 4 7 -3 11 -6 14 -5 16 19
cellar+hot 1 2
cellar+intruder 7 -2 9 -2 10 -2 14 -4 15 28 16 -3 18 -3
cellar+key 15 7
cellar+lamp 1 -5 7 -2 10 22 11 -2 14 -2 16 -2 18 -2
cellar+leave 5 15 14 -8
cellar+lift 5 -5 10 -2 12 19 16 -2 18 -2
cellar+little 1 4
cellar+loose 2 3
cellar+lying 4 2 5 -2 7 -2 10 -4 14 -2 15 -2 16 21 18 -3
cellar+masonry 6 18 7 -2 14 -6
cellar+much 1 4 4 -4 7 4 9 -4
cellar+noise 0 2 1 4 2 -2 17 -2
cellar+not-close 5 4 8 -2
cellar+not-hold 5 -4 12 11
cellar+not-leave 5 3
cellar+person 0 -2 1 2 4 -2 7 25 10 -4 15 -2 16 -4 17 -2 18 -3
cellar+pest 5 -2 7 -2 10 -3 16 18 18 -3
cellar+piece 14 7
cellar+pipe 7 -3 9 16 16 -2
cellar+power 7 -2 10 24 14 -3 15 -2 16 -2 18 -4
cellar+safety 14 3
cellar+smell 0 11 1 -8 2 -2 5 -2 7 -2 9 -8 10 -3 11 -2 14 -3 15 -2 16 29 18 -3
cellar+smoke 1 16 4 -4 16 -2
cellar+spark 1 2 2 9 11 -2
cellar+squeak 5 8 14 -2
cellar+stuck 5 -4 6 -2 7 -2 9 -2 10 -3 12 -2 13 -2 14 34 15 -3 16 -3 18 -5
cellar+sulphur 0 4 16 -3
cellar+surface 14 7
cellar+trapped 5 8
cellar+wall 14 7
cellar+water 7 27 9 -10 10 -2 14 -3 16 -2 18 -2
cellar+we 0 4 1 -4 3 -2 4 -2 5 5 6 -2 7 6 8 -2 9 -5 10 17 11 -4 13 3 14 -7 15 -5 16 9 17 -3 18 -10
cellar+wet 7 -3 11 -7 14 -3 16 23
cellar+wire 2 7 6 -2 10 -4
close+cold 5 18 11 -3 14 -3 15 -2 16 -2 18 -2
close+dirt 16 -8 18 18
close+door 5 6 6 -2 8 4 9 -2 10 -2 11 -2 12 2 14 -4 15 -6 16 -3 17 -3 18 18
close+entrance 5 -2 9 -2 10 -2 11 -2 14 -8 15 -4 16 -3 17 21 18 11
close+fall 7 -2 9 3
close+fitting 8 -2 14 17 15 5 18 -8
close+heater 7 -2 9 2 11 7 18 -2
close+help 5 -4 12 9 18 -2
close+hot 11 9 18 -2
close+inside 5 3
close+leak 7 -2 9 3
close+lift 12 8 18 -2
close+little 10 -2 15 9 18 -2
close+lock 10 -2 14 -6 15 8 18 11
close+not-leave 5 2
close+paper 18 6
close+person 5 5
close+pipe 7 -4 9 4
close+room 5 2 8 11 14 -3 18 -3
close+squeak 10 -2 15 9 18 -2
close+stuck 5 4
close+surface 14 -4 16 13 18 -3
close+tobacco 14 -4 16 13 18 -3
close+water 9 7 18 -2
close+we 5 6 6 -2 9 -2 10 -2 14 -8 15 -3 16 2 17 19 18 -3
close+wet 7 -2 9 3
close+wire 2 -2 9 -2 10 32 11 -2 14 -3 15 -3 17 -2 18 -10
close+work 5 -5 12 7 14 10 18 -5
cold+door 11 2
cold+fall 0 -2 11 7
cold+fitting 8 -2 14 4
cold+flow 7 -5 9 9
cold+gas 9 -4 11 9
cold+gush 7 -4 9 4
cold+heater 0 -2 9 -2 11 17 18 -2
cold+help 7 -2 11 10
cold+hot 7 -5 9 14 11 -2
cold+hotWater 9 -2 11 9
cold+ill 0 -2 11 4
cold+little 9 -2 11 8
cold+much 7 -4 9 3 11 5
cold+not-close 8 -3 14 7
cold+open 11 2
cold+person 0 -2 9 -3 11 9 14 2
cold+pipe 7 -3 9 2 11 4
cold+power 9 -3 11 5
cold+room 8 -2 9 -4 10 -2 11 32 13 -2 14 -2 15 -2 16 -2 18 -5
cold+water 7 -5 9 7 11 18 13 -2 14 -2 18 -4
cold+we 5 -2 7 -3 10 -2 11 31 14 -2 16 -2 18 -7
cold+wet 7 -4 9 4
collapse+fall 1 3 4 -2 6 2 9 -2 10 -3 11 -2 12 -2 13 -2 14 31 15 -2 16 -3 17 -2 18 -10
collapse+fitting 14 6
collapse+lifeless 4 5
collapse+lying 4 3
collapse+person 4 13 18 -4
collapse+tobacco 1 9 14 -2 16 -2
collapse+way 4 2
crack+fall 6 -6 14 7
crack+floor 14 6
crack+little 6 -2 14 10
crack+loose 6 10 14 -5
crack+masonry 6 -5 14 17 18 -3
crack+much 6 5
crack+open 6 5 14 -3
crack+wall 6 -2 7 -2 9 -2 10 -2 11 -2 13 -2 14 32 15 -2 16 -4 17 -2 18 -5
crack+we 6 -2 14 15 18 -4
denied+dirt 11 -4 13 9 16 -2
denied+drip 9 5
denied+entrance 8 3
denied+fire 1 -3 13 7 18 -2
denied+gas 1 -3 13 7 18 -2
denied+heater 9 -2 10 -2 11 22 13 9 14 -2 15 -2 16 -4 18 -11
denied+intruder 8 4
denied+lamp 1 -2 5 -3 9 -2 10 30 11 -2 12 5 13 -2 14 -3 15 -2 16 -2 17 -2 18 -11
denied+leak 9 3
denied+lift 5 -3 10 -7 12 11
denied+noise 17 21 18 -9
denied+not-close 8 4
denied+person 5 -3 12 9
denied+power 10 -9 18 21
denied+routine 18 6
denied+we 5 -3 10 -7 12 11
dirt+door 8 -6 16 7
dirt+entrance 8 -5 14 -6 15 -2 16 31 17 -2 18 -4
dirt+fall 6 -7 7 -2 14 -3 16 23 18 -2
dirt+fire 1 18 16 -7 18 -4
dirt+fitting 1 -2 12 -7 14 -3 16 16
dirt+flood 7 -15 16 25
dirt+floor 14 -4 16 18 18 -2
dirt+flow 7 -2 9 2
dirt+gas 0 5 16 -5
dirt+heater 0 -2 7 5 11 9 13 3 16 -5 18 -2
dirt+hot 9 16 16 -6 18 -2
dirt+ill 0 -2 16 3
dirt+inside 5 7 16 -2
dirt+lamp 1 -3 10 6 16 -3
dirt+lifeless 4 9 16 -5
dirt+lift 16 9 18 -2
dirt+loose 6 -3 9 14 16 -2
dirt+lying 4 4 7 -2 16 5
dirt+masonry 8 -6 12 6 14 -3 16 10 18 -2
dirt+much 0 -2 6 -2 16 7
dirt+nobody 11 -3 14 -2 16 16 18 -5
dirt+not-breathe 16 2
dirt+not-open 5 4 14 20 16 -9 18 -2
dirt+not-work 5 4
dirt+open 6 6 16 -5
dirt+person 1 2 16 13 18 -5
dirt+pest 14 -2 16 17 18 -3
dirt+piece 6 -2 14 -2 16 9 18 -2
dirt+room 1 2 7 2 16 3 18 -2
dirt+routine 12 10 16 -7 18 4
dirt+smell 11 12 12 -2 16 3 18 -3
dirt+smoke 1 10 16 -8
dirt+socket 1 -2 2 2
dirt+spark 1 -2 2 2
dirt+surface 6 -2 16 3
dirt+tobacco 6 -2 16 3
dirt+trapped 5 8 16 -2
dirt+tree 7 -2 11 -3 16 17 18 -5
dirt+wall 1 4 12 10 16 -7 18 -2
dirt+water 7 9 16 -3
dirt+way 1 -4 7 -2 9 -2 11 -2 14 -3 15 -2 16 25 18 -5
dirt+we 0 -2 1 17 5 3 6 -2 7 -2 9 -2 10 -3 11 -2 12 -2 14 -4 15 -2 16 -2 17 -2 18 10
dirt+wet 7 5 9 -2 11 -2 14 -4 16 10
door+entrance 1 -2 5 -2 8 21 9 -2 10 -2 12 -2 14 2 18 -3
door+fall 0 -2 1 -3 5 11 6 -2 8 -2 9 -2 10 -2 13 -2 14 19 15 -3 16 -2 17 -2 18 -4
door+fitting 1 22 2 -3 5 -2 6 -2 7 -2 8 13 9 -2 10 -2 11 -2 13 -2 14 -2 15 -4 16 -2 17 -3 18 -3
door+floor 14 6
door+flow 7 4 9 -2
door+gush 7 4 9 -4
door+heater 5 5 11 4 14 -3
door+help 5 7 12 3 18 -2
door+hiss 5 2
door+hold 5 -2 6 30 14 -5 15 -2 16 -2 17 -2 18 -5
door+hot 1 6 2 -3 11 6 14 -2
door+ice 6 9
door+ill 11 2
door+inside 5 4 13 3
door+intruder 8 17 14 -6 15 -3 17 -2
door+key 5 -5 14 -4 15 9 16 -2 17 -3 18 14
door+lamp 1 -2 2 9 10 8 14 -3 18 -2
door+leak 7 3 9 -4 13 5
door+leave 5 15 14 -8
door+lift 5 4 8 -4 12 19 14 -8 18 -2
door+little 9 -3 13 8 14 -2
door+lock 5 -2 8 7 14 -2 15 -7 18 13
door+loose 1 -2 5 -2 9 -4 10 -2 11 -2 14 30 15 -3 16 -2 17 -2 18 -4
door+masonry 8 -6 16 7
door+much 6 6 7 3 9 -3 14 -9 17 11
door+nobody 5 -6 12 7
door+noise 2 -3 14 -3 17 16 18 -2
door+not-close 8 -7 12 7 13 2 14 18 15 -2 17 -3
door+not-hold 8 5
door+not-leave 5 11 8 -2 18 -3
door+not-open 5 16 9 -2 10 -2 11 -2 12 -4 13 5 14 -5 15 5 18 -3
door+not-rise 4 2
door+not-work 5 14 8 -4 10 -2 12 -2 13 -2 14 7 15 -3 18 -2
door+open 5 -6 8 -2 12 5 14 10
door+past 14 -5 16 22 17 -2 18 -5
door+person 0 -2 1 -4 3 -5 5 13 6 -2 9 -2 10 -2 12 -2 14 -6 15 2 17 3 18 12
door+piece 5 -4 12 4 13 2 14 5
door+ringing 1 12 15 -4
door+room 1 -2 5 9 8 11 9 -2 10 -3 11 -2 12 -2 13 -2 14 5 15 -3 18 -4
door+safety 14 10 17 -2
door+smoke 16 7
door+spark 1 8 10 -3 14 -2 17 4
door+squeak 5 3 6 -2 8 -2 9 -2 10 -3 11 -2 12 -2 13 -2 14 -11 15 -3 16 -3 17 39 18 -5
door+stuck 5 -6 12 3 13 6 14 9 18 -2
door+surface 1 8 14 -2 16 -3
door+threat 3 26 5 -3 14 -3 15 -2 17 -2 18 -4
door+water 7 2
door+way 10 -2 15 -2 16 19 17 -3 18 -5
door+we 1 -2 3 4 5 25 10 -2 11 -2 14 -9 15 5 16 -2 17 -3 18 -6
door+wet 7 3 9 -3
door+work 5 -5 12 7 14 10 18 -5
drip+fitting 9 2
drip+floor 7 -4 9 5
drip+flow 7 3 9 -3
drip+gush 7 3 9 -3
drip+heater 9 -7 11 21 14 -2 18 -2
drip+help 9 3
drip+leak 9 18 14 -2 17 -2 18 -4
drip+little 11 12 14 -2
drip+loose 6 -3 7 11 9 -6
drip+much 7 2 9 -2
drip+not-stop 9 8
drip+open 7 -3 9 4
drip+person 9 5
drip+pipe 7 -5 9 13 11 3
drip+room 7 5 9 5 18 -3
drip+socket 2 14 9 -5 10 -5
drip+surface 7 -3 9 4
drip+water 2 3 6 -2 7 2
drip+we 9 5 18 -2
drip+wet 7 -7 9 9
drip+work 9 3
entrance+fall 8 3 14 -2
entrance+fire 1 3
entrance+fitting 1 -2 8 37 14 -22 15 -2 18 -2
entrance+floor 14 5
entrance+ice 6 15
entrance+intruder 8 13 15 -2 16 -3
entrance+key 9 -2 10 -2 11 -2 14 -6 15 31 16 -2 17 -2 18 -4
entrance+lamp 2 -5 8 -5 10 22 14 -2 16 -2
entrance+lock 8 12 15 -4 16 -2
entrance+loose 6 11 8 -3 14 -2
entrance+lying 16 6
entrance+masonry 6 16 8 9 14 -10 15 -2 18 -3
entrance+much 14 10 15 -2 16 -2 17 9 18 -3
entrance+noise 8 -11 17 13
entrance+not-close 8 19 14 -10 15 -2 17 7
entrance+not-open 15 5
entrance+not-work 8 6 14 -2 15 6
entrance+open 6 -3 9 -2 10 -2 14 28 15 -3 16 -4 17 -3 18 -4
entrance+person 1 2 3 15 8 5 14 -2 17 -4 18 -6
entrance+power 2 -4 10 6
entrance+room 8 2
entrance+squeak 6 -2 8 -3 9 -2 10 -3 11 -2 14 28 15 -3 16 -2 18 -4
entrance+surface 14 10
entrance+threat 3 24 14 -4 15 -2 16 -2 18 -5
entrance+tree 6 3 8 -2
entrance+way 10 2
entrance+we 5 -2 14 -3 15 -2 16 9 17 17 18 -10
entrance+weapon 3 9 18 -4
entrance+work 14 12 18 -2
fall+fitting 1 -6 4 19 5 4 6 -2 8 -2 9 -2 10 -2 11 -2 14 9 15 -2 16 -2 17 -2 18 -3
fall+flood 7 -3 16 5
fall+flow 7 -2 9 4
fall+gush 7 -6 9 6
fall+heater 0 -2 6 -2 7 10 9 -6 11 15 14 -3 16 -2 18 -2
fall+help 6 15 9 -2 10 -2 11 2 14 -4 18 -2
fall+ice 6 2
fall+ill 11 4
fall+injured 4 14 18 -4
fall+lamp 10 23 14 -3 16 -2 18 -3
fall+leak 7 -4 9 4
fall+leave 5 15 14 -8
fall+loose 6 4 14 -4
fall+lying 7 -2 16 3
fall+masonry 4 -4 6 12 14 7 16 -3
fall+much 9 6
fall+noise 6 -2 17 4
fall+not-close 8 4
fall+not-leave 5 8 14 -2
fall+not-rise 4 6
fall+not-stop 7 4
fall+open 6 -3 14 8 16 -3
fall+past 4 2 7 -2 16 2
fall+person 0 -2 4 24 5 -2 6 -2 9 -2 10 5 14 -8 16 -4 18 -3
fall+piece 4 -2 6 12 14 -3
fall+pipe 0 22 5 -2 6 -3 7 19 9 -6 10 -2 11 -3 14 -4 15 -2 16 -2 17 -2 18 -6
fall+railing 4 -3 6 18 14 -5
fall+room 1 3 4 -2 6 -6 7 -2 9 -2 10 2 11 2 14 15 16 -3
fall+routine 10 2
fall+smoke 1 10 16 -5
fall+socket 2 5 10 -3
fall+soon 6 8 14 -2
fall+surface 6 -2 14 16 18 -3
fall+tobacco 1 9 14 -2 16 -2
fall+tree 4 -2 6 13 7 -2 14 -3
fall+wall 6 26 7 3 9 -2 10 -2 11 -2 14 -6 15 -2 16 -4 17 -2 18 -3
fall+water 6 -3 7 3 9 9 11 -2
fall+way 6 15 7 5 9 -6 11 -2 14 -3 18 -2
fall+we 0 -2 3 2 4 -2 5 -2 7 17 9 -4 16 -2 17 3 18 -4
fall+wet 7 -2 9 2
fall+wire 2 2
fall+work 6 -4 9 5
fire+fitting 1 2
fire+flood 1 -8 7 -6 18 17
fire+flow 1 3
fire+gas 1 -12 13 19 18 -4
fire+heater 0 2 1 9 11 -4 18 -2
fire+help 1 -4 18 4
fire+ill 0 4 1 -2
fire+lift 1 12 12 -6 18 -2
fire+little 1 4
fire+meter 1 -4 2 9 18 -2
fire+much 1 2
fire+open 1 5
fire+paper 1 -7 7 -2 18 11
fire+past 1 -4 18 4
fire+person 0 2 1 10 16 -3 18 -4
fire+room 1 7 18 -2
fire+smell 0 13 1 -9 16 -2
fire+smoke 1 -17 18 18
fire+spark 1 -5 2 10 18 -2
fire+wall 1 5 16 -2
fire+way 1 11 18 -4
fire+we 0 7 1 13 16 -2 18 -7
fitting+flood 7 -4 14 15 18 -8
fitting+floor 6 6 7 -2 9 5 14 -3
fitting+flow 7 2 9 -2 14 4
fitting+gas 0 2
fitting+heater 2 2 5 7 6 2 14 -5
fitting+hot 1 11 2 -4 14 -2
fitting+ill 1 3
fitting+key 14 -3 15 10 18 -2
fitting+leak 7 -3 9 6 14 2
fitting+lift 12 -5 16 8
fitting+little 7 -2 9 2 10 -2 14 13 15 -2 18 -2
fitting+lock 8 -4 14 -14 15 31 18 -2
fitting+loose 1 -2 2 3 6 -2 9 -3 10 -2 11 -2 14 20 15 -3 18 -2
fitting+masonry 6 5
fitting+meter 2 5
fitting+much 1 3
fitting+noise 14 -4 17 15
fitting+not-close 1 -2 8 -3 11 -2 14 25 15 -2 16 -2 18 -3
fitting+not-leave 5 14 14 -3 18 -2
fitting+open 0 2 11 10 14 -4
fitting+past 7 -4 14 15 18 -8
fitting+person 1 29 4 15 5 -2 8 -2 9 -2 10 -2 11 -2 14 -10 15 -3 16 -3 17 -4 18 -5
fitting+piece 14 15 18 -3
fitting+room 1 2 8 -3 14 13 16 -2
fitting+routine 7 -4 14 15 18 -8
fitting+smell 0 2
fitting+smoke 1 11 16 -2
fitting+soon 6 2
fitting+spark 1 7 14 -2
fitting+squeak 5 5 14 -2
fitting+stuck 6 -2 9 -2 10 -2 11 -2 13 -2 14 27 15 -2 18 -5
fitting+surface 9 -2 14 15 18 -2
fitting+tree 14 18 18 -5
fitting+wall 2 6 11 -2
fitting+water 7 2
fitting+way 1 -3 14 12 15 -2 16 2 18 -2
fitting+we 5 2 11 5 16 2 18 -3
fitting+wet 7 -2 9 7 14 -3
fitting+wire 2 4
flood+flow 7 2
flood+much 7 9 18 -2
flood+not-open 7 3 9 -2
flood+not-stop 7 6
flood+paper 1 -2 7 3
flood+past 7 -14 14 8 18 12
flood+person 7 8 17 -2
flood+room 7 22 13 -4 16 -2 18 -7
flood+routine 7 -3 14 11 18 -6
flood+socket 2 13 7 -6 10 -4
flood+surface 7 -4 14 7
flood+tree 7 -2 16 3
flood+water 7 5
flood+way 7 18 16 -4 18 -2
flood+we 7 18 16 -2 17 -2 18 -3
floor+flow 7 8 9 -2
floor+gush 7 9 9 -6
floor+heater 1 2 7 -4 9 7 11 -2 14 -3 16 3
floor+injured 14 -2 16 5
floor+lamp 10 3
floor+leak 7 -4 9 10 14 -2
floor+lift 2 -2 5 6 9 -2 10 -2 12 14 14 -2 16 -2 18 -3
floor+little 6 -2 7 -6 9 11 12 7 14 2 16 -2
floor+loose 1 3 6 -3
floor+masonry 6 4
floor+much 6 -2 7 16 9 -7
floor+not-close 7 2
floor+not-move 5 16 12 -12
floor+not-open 7 2
floor+not-stop 7 4
floor+open 9 2
floor+past 14 -2 16 5
floor+person 2 -5 3 -4 16 3 17 18 18 -3
floor+pipe 7 -2 9 3
floor+power 7 5 9 -4
floor+room 7 8 9 -2
floor+routine 2 -3 12 6
floor+sewage 7 9 9 -4
floor+shock 2 -5 12 8 18 -2
floor+smell 1 4
floor+smoke 1 3 6 -3
floor+spark 2 -9 17 20 18 -2
floor+squeak 5 -2 6 -2 7 -2 9 -3 10 -4 11 -2 12 -2 13 -2 14 39 15 -3 16 -3 17 -4 18 -6
floor+surface 7 -4 9 4 14 -3 16 6
floor+wall 7 4
floor+water 7 4 9 2
floor+way 6 2 10 3 11 -2 14 -4 16 12 18 -2
floor+we 2 -2 5 7 7 -3 9 6 12 -2 18 -2
floor+wet 7 4 9 5 14 -6 16 6
flow+heater 0 3 1 2 7 2 9 -3 11 7 17 -2 18 -3
flow+hot 7 -5 9 6
flow+ill 0 3
flow+injured 4 10 18 -4
flow+lamp 2 12 7 -5 9 -2 10 -3
flow+leak 7 6 9 -3 11 -2
flow+leave 7 5 9 -4
flow+lift 12 5
flow+much 17 4
flow+noise 0 2 7 -4 17 5
flow+not-close 7 3 9 -2
flow+not-open 7 3 9 -2
flow+not-work 12 5
flow+open 9 -2 17 4
flow+person 3 3 4 4 7 -10 16 -3 17 18 18 -4
flow+room 7 10 9 -3
flow+sewage 7 6
flow+smoke 1 10 13 -7
flow+socket 2 8 9 -2 10 -2
flow+surface 14 4
flow+wall 7 6 9 -3
flow+water 2 6 7 19 9 -9 10 -2 11 -2 14 -2 17 -2
flow+way 7 7 9 -11 16 -3 17 17
flow+we 3 4 5 -2 7 -4 9 2 11 6 12 5 17 -2 18 -4
flow+weapon 3 7 18 -3
flow+wet 7 6 9 -5
flow+work 7 -5 9 5
gas+gush 0 10 2 -2 10 -5
gas+heater 0 -2 11 20 15 -4 18 -5
gas+help 9 -2 11 4
gas+hiss 0 5
gas+hot 9 -2 11 4
gas+key 11 8 15 -3
gas+lamp 10 -4 13 12 18 -2
gas+leak 0 15 13 -8
gas+meter 0 2 9 -2 10 -2 11 -2 14 -2 18 18
gas+monoxide 0 2
gas+much 0 6 16 -3
gas+noise 0 3 17 -2
gas+not-stop 0 9 13 -2
gas+not-work 13 4 18 -2
gas+open 0 3
gas+paper 11 3 18 8
gas+past 18 2
gas+person 0 14 9 -3 17 -2 18 -2
gas+pipe 0 10 9 -3 13 -2
gas+power 0 2 2 -2 9 -2 10 -3 11 8
gas+ringing 0 2
gas+room 11 2
gas+routine 18 10
gas+smell 0 18 13 -2 16 -4 18 -4
gas+spark 2 -4 13 8
gas+stop 0 -2 18 11
gas+wall 0 2
gas+water 9 -3 11 7
gas+way 0 6 16 -4
gas+we 0 19 17 -3 18 -3
gush+heater 7 4 11 -2
gush+hiss 7 4 17 -2
gush+hot 7 -4 9 4
gush+hotWater 7 2
gush+leak 7 3 9 -3
gush+leave 7 2
gush+meter 2 -4 7 -3 10 11
gush+move 7 7 9 -2 18 -2
gush+much 7 -2 9 3
gush+nobody 7 4
gush+not-close 7 15 9 -11
gush+open 7 5 9 -4
gush+person 7 -7 17 17
gush+piece 6 13 7 -6
gush+pipe 7 13 9 -8
gush+power 0 5 2 -6 7 -5 9 -3 10 14
gush+room 2 -2 6 -2 7 8 10 8 17 -2
gush+wall 7 7 17 -3
gush+water 7 13 9 -9
gush+way 7 3 9 -3
gush+we 6 8 7 -3 9 3 17 -2
gush+wet 7 5
heater+help 7 -6 9 8 11 4 18 -2
heater+hiss 11 13 18 -2
heater+hot 0 -3 2 -2 11 19 14 -2 18 -3
heater+hotWater 9 6 11 -5
heater+ill 0 12 1 -3 11 -2
heater+injured 4 6 11 10 14 -4 16 5 18 -5
heater+key 11 13 15 -4 18 -2
heater+lamp 0 4 11 -2
heater+leak 7 6 9 -9 11 14 13 -2 14 6 16 -2 18 -2
heater+lifeless 0 18 4 -14 11 -2
heater+lift 5 17 11 -2 12 -8 16 -3
heater+little 6 -2 9 -7 11 8 14 12 18 -2
heater+loose 1 3 2 4 6 -4 11 8 14 -3
heater+lying 7 -3 16 5
heater+masonry 4 7 6 2 11 -2
heater+monoxide 0 2
heater+much 0 -3 4 6 9 3 16 2
heater+nobody 11 -3 16 8 18 -2
heater+noise 0 2 9 -2 11 22 17 -12 18 -2
heater+not-stop 11 10 18 -2
heater+not-work 9 -3 10 -3 11 29 13 -2 14 -2 15 -2 16 -2 18 -6
heater+open 11 8 14 -2
heater+paper 0 -2 11 3
heater+past 7 -2 11 -2 14 -2 16 10
heater+person 0 15 1 -2 4 -11 5 10 9 -2 11 8 12 -5 16 -3 18 -4
heater+piece 6 3
heater+pipe 0 -2 2 -4 7 -2 11 16 17 -2
heater+power 0 -3 11 5
heater+rise 0 3 11 -2
heater+room 0 26 9 -2 11 -8 18 -2
heater+routine 11 30 14 -2 15 -2 18 -12
heater+shock 2 5 11 -2
heater+smell 0 4 11 11 16 -12
heater+smoke 1 12 6 -4 16 -6
heater+socket 2 5 11 -3
heater+spark 2 -2 11 7
heater+squeak 5 9 14 -4
heater+sulphur 0 6 11 -3
heater+surface 11 -2 16 5
heater+tree 7 -2 11 -3 16 11
heater+wall 2 4
heater+water 0 2 7 6 9 6 11 -3 16 -3
heater+way 1 6 7 6 9 -5 11 -3 14 -2 16 3
heater+we 0 14 4 -9 5 3 11 7 14 -3 18 -3
heater+wet 9 2 10 -2 11 -9 14 -5 16 23
heater+wire 2 7 11 -2 14 -2
heater+work 0 9 11 -6
help+hiss 3 4
help+hotWater 9 9 11 -4
help+ill 11 4
help+lamp 9 -2 10 15 18 -3
help+lift 5 18 12 -3 18 -3
help+little 9 6 11 -5
help+much 7 -11 9 17 11 3 18 -2
help+nobody 7 -2 9 3
help+not-open 5 7 12 -3
help+not-work 11 6 18 -2
help+past 1 -4 12 5 18 3
help+person 3 13 5 4 9 12 12 -3 17 -7 18 -9
help+pipe 7 -3 9 8 11 -2
help+power 9 -2 10 3 11 3
help+ringing 3 6
help+room 10 -2 11 32 14 -2 18 -14
help+wall 3 14 17 -6 18 -4
help+water 7 -8 9 15
help+way 6 14 14 -4 18 -3
help+we 3 6 7 -3 9 15 11 -2 12 2 18 -7
help+work 5 -4 12 9 18 -2
hiss+ill 0 11 18 -2
hiss+meter 0 5
hiss+person 3 12 17 -4 18 -4
hiss+piece 5 2
hiss+pipe 0 26 9 -4 11 -2 14 -2 15 -2 18 -4
hiss+ringing 3 4
hiss+room 7 2
hiss+stuck 5 2
hiss+water 0 19 9 -2 13 -8 18 -2
hold+hot 2 2
hold+person 6 15 14 -2 16 -2 18 -2
hold+routine 6 -2 10 -2 14 -2 15 -2 18 16
hot+lamp 2 3 9 -2 10 19 11 -3 14 -2 15 -2 18 -4
hot+loose 9 11 16 -4
hot+masonry 2 3
hot+much 7 -4 9 4
hot+noise 1 4 2 -2
hot+person 9 -3 11 5
hot+pipe 0 -4 9 -2 11 9
hot+power 0 -3 9 -2 11 6
hot+room 0 -2 2 2 11 3
hot+smell 1 2 2 4 10 -3
hot+socket 2 14 10 -7
hot+spark 1 13 2 -5 14 -2
hot+squeak 2 3
hot+water 7 -5 9 6
hot+we 0 -2 7 -3 9 4 11 3
hot+wet 7 -4 9 4
hotWater+little 9 -2 11 9
hotWater+much 9 7 11 -4
hotWater+paper 18 3
hotWater+past 9 4
hotWater+person 9 4
hotWater+pipe 9 4
hotWater+we 9 14 11 -9 18 -2
ice+much 6 9
ice+way 6 14 16 -2
ill+lamp 0 4 11 -2
ill+monoxide 0 3 11 -2
ill+move 18 6
ill+much 0 -5 11 5 16 2
ill+noise 0 5 11 -3 17 4 18 -2
ill+person 0 3 11 4
ill+pipe 0 11 18 -2
ill+ringing 0 2
ill+rise 0 5 11 -3
ill+room 11 2
ill+routine 18 4
ill+smell 11 -2 16 4
ill+water 0 3
ill+we 0 7 11 -4 16 2 17 2 18 3
ill+work 0 7 11 -4
injured+masonry 4 8 11 -2
injured+much 4 15 11 -2 18 -4
injured+paper 4 -7 18 8
injured+past 11 -2 14 -4 16 8
injured+person 4 3 18 5
injured+surface 11 -2 14 -4 16 8
injured+wall 4 4 6 -2
injured+way 4 3 11 -2 14 -4 16 7
injured+we 4 -12 18 17
inside+lift 5 2 12 2
inside+loose 5 25 6 -2 9 -3 10 -2 14 -2 15 -2 18 -5
inside+nobody 5 -11 12 15
inside+not-open 5 5 13 3 16 -2
inside+not-work 5 7 16 -2
inside+person 5 9 12 -5
inside+piece 13 5
inside+stuck 12 9 13 4 14 -2 18 -3
inside+water 9 2
inside+we 5 42 6 -2 9 -3 10 -2 11 -2 12 -7 13 -2 14 -3 15 -2 16 -2 17 -2 18 -9
intruder+lock 8 5 15 -2
intruder+noise 8 7 17 -4
intruder+not-close 8 19 14 -8 15 -2 17 -3
intruder+not-hold 8 5
intruder+not-work 8 6 15 -4
intruder+wall 8 2
intruder+way 3 5 8 4 17 -4
intruder+we 8 7 17 -4
intruder+weapon 3 9 8 -4
key+leave 10 -2 15 17 18 -4
key+lock 8 2 15 -2
key+loose 9 -2 10 -2 14 -3 15 21 18 -4
key+not-close 8 2 15 -2
key+not-open 5 -2 14 -3 15 16 18 -2
key+not-work 9 -2 10 -3 11 -3 12 -2 13 -2 14 -2 15 26 18 -4
key+person 5 -2 15 -19 17 -4 18 33
key+room 15 13 18 -2
key+routine 15 16 18 -8
key+shock 2 10 15 -5
key+squeak 10 33 14 -4 15 -16 17 -2 18 -3
key+trapped 5 6 15 -2
key+we 5 4 9 -2 10 -2 11 -2 14 -2 15 19 18 -6
lamp+lift 5 -6 10 14 12 9 14 -2 15 -2 16 -2 18 -2
lamp+much 0 2
lamp+not-move 5 12 12 -10
lamp+not-work 10 18 11 -2 15 -3 18 -2
lamp+person 5 -3 10 6 12 9 16 -2 18 -2
lamp+pipe 9 -5 10 22 11 -2 14 -2 15 -2 18 -3
lamp+power 2 -4 10 6
lamp+room 10 12 14 -2 18 -2
lamp+shock 2 8 10 -5
lamp+smell 0 2 1 6 2 4 10 -6 16 -2
lamp+smoke 1 7 10 -3 16 -2
lamp+socket 2 8 14 -2
lamp+soon 10 3
lamp+spark 2 19 10 -8 18 -2
lamp+squeak 10 5
lamp+stuck 5 -13 10 3 12 14
lamp+touch 2 3 10 -3
lamp+tree 10 -9 14 25 18 -7
lamp+water 2 17 7 -7 9 -3 10 -3
lamp+way 1 -3 6 -2 9 -2 10 40 11 -3 12 -2 14 -4 15 -2 16 -6 17 -2 18 -5
lamp+we 1 -6 5 -2 10 16 11 -2 12 2 16 -2 18 -2
lamp+wire 2 3 10 -3
leak+little 6 -2 7 -5 9 5 13 3 14 9
leak+much 7 6 11 -2
leak+person 0 3
leak+pipe 7 -4 9 29 10 -2 11 -3 13 -2 14 -3 15 -2 16 -2 18 -4
leak+room 7 19 14 -6 16 -2 18 -2
leak+routine 0 2
leak+surface 9 -2 14 7
leak+water 9 -4 11 -2 13 11
leak+way 7 4 9 -2
leak+wet 9 7 14 -3
leave+lift 5 16 12 -8 18 -2
leave+lock 8 19 15 -7 18 -3
leave+socket 10 18 14 -2 18 -5
leave+wall 2 4 10 -2
leave+water 7 6 9 -5
leave+we 5 16 12 -8 18 -2
leave+wet 7 5 9 -4
leave+wire 2 5 10 -4
lifeless+lift 4 9 5 -2 12 -3
lifeless+lying 4 11 16 -5
lifeless+person 0 12 1 -2 4 7 5 -2 11 -2 12 -2
lifeless+room 4 3
lifeless+way 0 -2 1 -3 4 12 16 -3
lifeless+we 0 8 1 -3 4 8 11 -2 18 -2
lift+little 9 -2 12 13 14 -2
lift+loose 5 -4 12 10
lift+masonry 12 7 16 -4
lift+move 12 6
lift+much 9 -2 12 9 18 -2
lift+nobody 5 -12 12 25 18 -3
lift+noise 12 22 17 -12
lift+not-close 5 -2 8 -5 12 21 14 -9
lift+not-hold 5 -4 12 11
lift+not-leave 5 6 12 -3
lift+not-move 5 9 9 -2 10 -2 12 14 14 -2 15 -2 16 -2 18 -4
lift+not-open 5 11 12 -5
lift+not-work 5 -4 9 -3 10 -3 11 -2 12 30 13 -2 14 -2 15 -2 16 -2 18 -5
lift+open 5 -4 12 5
lift+past 5 5 12 7 16 -2 18 -5
lift+person 0 -2 1 -2 3 -2 5 17 9 -2 10 -3 11 -2 12 6 14 -2 15 -2 16 9 17 -4 18 -6
lift+piece 5 7
lift+railing 5 -2 12 4
lift+ringing 5 18 12 -11 16 -4
lift+routine 2 -2 5 -3 12 27 16 -4 18 -9
lift+shock 2 -3 12 6
lift+smell 5 -2 12 -13 16 26 18 -2
lift+smoke 1 13 12 -6 16 -2
lift+squeak 5 -3 9 -2 10 -3 11 -2 12 32 14 -7 15 -2 16 -2 17 -2 18 -3
lift+stuck 5 12
lift+tobacco 12 -5 16 11
lift+trapped 5 6 12 -5
lift+wall 12 7 16 -4
lift+way 5 -2 12 13 16 -4 18 -2
lift+we 2 -2 5 34 9 -2 10 -5 11 -2 12 -4 14 -2 15 -2 16 -3 18 -7
lift+work 5 -4 12 9 18 -2
little+lock 6 -2 8 -3 9 -4 10 -4 11 -2 14 -4 15 39 16 -2 17 -2 18 -7
little+loose 6 -2 9 -4 10 10 14 10 15 -3 18 -2
little+person 9 9 11 -7
little+pipe 7 -2 9 4 11 2
little+room 7 -3 9 4
little+socket 9 -2 10 13 14 -3
little+squeak 7 -2 10 29 11 -2 14 -10 15 3 17 -2 18 -5
little+wall 9 -2 14 12 16 -2
little+water 7 -4 9 7
little+we 7 -3 9 24 10 -2 11 -5 14 -2 18 -4
little+wet 7 -5 9 10 14 5 16 -2
little+work 9 3
lock+not-close 5 -5 8 14 14 -2 15 -3
lock+not-hold 8 20 10 -2 15 -3 16 -3 18 -2
lock+not-leave 5 6 8 6 9 -2 14 -2 18 -2
lock+not-work 8 7 15 -3
lock+person 5 5
lock+room 5 3 8 6 14 -2
lock+squeak 10 -2 15 9 18 -2
lock+stuck 5 10 8 -4
lock+wall 8 2
lock+way 8 20 10 -2 15 -3 16 -3 18 -2
loose+masonry 6 -3 14 17
loose+much 6 8
loose+nobody 5 -4 12 7
loose+noise 2 -6 10 7
loose+not-breathe 16 2
loose+open 6 8 14 -7
loose+person 2 3 5 2 12 -2
loose+piece 6 5
loose+railing 6 10 14 -6
loose+room 1 2 6 -2 14 7
loose+smoke 1 4 6 -4
loose+socket 2 -6 10 16 14 -2
loose+spark 2 -9 6 12
loose+stuck 6 3
loose+surface 6 -6 9 -2 14 19 18 -2
loose+tobacco 6 -2 16 3
loose+tree 6 11 8 -3 14 -2 16 -2
loose+wall 2 8 6 3 16 -2
loose+water 6 -3 7 2 9 7
loose+way 2 -5 5 -2 6 30 7 -5 9 3 10 4 11 -2 14 -4 15 -2 16 -5 17 -2 18 -4
loose+we 1 -2 2 2 5 14 6 13 9 -3 10 -3 11 -2 12 4 14 -5 15 -2 16 -2 18 -6
loose+wire 2 4 6 -8 10 13 14 -2
lying+much 7 -2 16 2
lying+not-move 4 6
lying+past 7 -3 16 5
lying+person 4 10
lying+socket 2 6 10 -2
lying+tree 7 -2 16 3
lying+water 2 4
lying+way 4 11 7 -2
lying+we 5 -2 7 -2 10 -3 14 -2 15 -2 16 21 18 -3
lying+wet 2 5 7 -2 10 -2
lying+wire 2 32 9 -2 10 -6 11 -2 14 -3 15 -2 16 -3 18 -5
masonry+much 4 3 6 7 14 -3
masonry+not-work 13 7
masonry+open 6 7 8 6 14 -5 16 -5
masonry+person 6 4
masonry+piece 6 11 14 -5 16 8 18 -2
masonry+railing 6 4
masonry+room 6 -21 14 36 18 -2
masonry+routine 6 -2 12 7 14 -5 15 -2 16 -5 18 17
masonry+socket 2 3
masonry+soon 6 29 9 -2 10 -2 12 -2 14 -5 15 -2 16 -2 18 -5
masonry+stuck 6 8 14 -3
masonry+surface 6 -3 14 4
masonry+wall 12 5 14 3 16 -3
masonry+way 6 12 16 -4
masonry+we 6 8 14 11 18 -5
meter+much 18 3
meter+paper 18 7
meter+person 18 4
meter+power 2 -4 7 -3 10 11
meter+routine 18 3
meter+smell 0 2
meter+spark 1 -5 2 13 18 -3
meter+sulphur 0 2 16 -2
meter+water 2 -12 9 20
monoxide+ringing 0 13 1 -4 15 -2
monoxide+room 0 9
monoxide+wall 0 5
move+much 12 6
move+routine 18 6
move+we 5 -2 9 -3 10 -2 11 -2 14 -2 15 -2 16 -2 17 -2 18 23
move+wet 7 7 9 -2 18 -2
much+nobody 7 -2 9 2
much+noise 7 -4 17 6
much+not-breathe 16 2
much+not-rise 4 3
much+not-stop 7 4
much+not-work 12 4
much+open 1 10 2 -4 6 -2 7 -4 14 16 16 -2 18 -3
much+paper 11 -2 18 12
much+past 9 4
much+person 1 6 4 -2 9 3 18 -2
much+piece 6 8 14 -3
much+pipe 7 4 9 3
much+ringing 9 -3 10 -2 11 -2 14 -3 15 -3 16 -2 17 34 18 -9
much+room 6 2 7 14 9 -11 11 3 14 -3
much+smell 0 3 1 4 9 -2 11 -3 16 18 17 -2 18 -4
much+smoke 1 18 2 -3 4 -4 16 -4
much+spark 1 11 2 -4
much+squeak 6 11 14 -11 17 12 18 -2
much+stuck 6 8 14 -3
much+surface 16 2
much+tobacco 6 -2 16 3
much+tree 6 2
much+wall 7 5
much+water 7 14 11 -2
much+way 1 8 2 -3 7 2 9 -3
much+we 6 2 7 -4 9 11 11 -2 12 2 14 -2 18 -2
much+wet 7 9 9 -4
much+wire 1 4 2 -3
much+work 7 -5 9 5
nobody+not-move 12 4
nobody+not-open 7 4
nobody+open 5 -6 12 7
nobody+person 7 7 17 -3
nobody+piece 5 -3 12 4
nobody+ringing 1 -4 15 5
nobody+stuck 5 -10 12 14
nobody+tree 11 -2 16 14 18 -5
nobody+wall 7 4
nobody+water 9 2
nobody+we 5 2 9 3 12 4 18 -2
noise+not-close 8 -7 17 9
noise+open 7 -4 17 6
noise+person 3 -4 5 -2 6 -2 9 -2 10 -2 11 -2 12 -2 14 -3 15 -2 16 -3 17 34 18 -2
noise+pipe 11 7 17 -3
noise+room 3 -7 17 3 18 12
noise+smell 1 2
noise+socket 2 -6 10 7
noise+spark 1 3 2 -5 17 7
noise+squeak 17 2
noise+water 0 6 11 -3 17 -2
noise+way 8 7 17 -4
noise+we 0 2 6 -3 8 3 9 -2 10 -2 11 -2 14 -2 15 -2 17 22 18 -6
noise+weapon 3 -8 17 -5 18 14
noise+wire 2 -6 10 7
not-breathe+tobacco 16 2
not-breathe+way 1 25 4 -17
not-breathe+we 6 -2 16 3
not-close+not-leave 5 2 8 4
not-close+not-open 7 3 9 -2
not-close+not-work 12 -2 14 11
not-close+open 7 2
not-close+person 14 6
not-close+room 5 -3 7 -2 8 10 10 -2 11 -2 12 -3 13 -2 14 16 18 -2
not-close+wall 8 2
not-close+water 7 3 9 -2
not-close+way 8 2 14 9 16 -2 17 -2
not-close+we 5 4 17 -2
not-hold+way 8 20 10 -2 15 -3 16 -3 18 -2
not-hold+we 5 -4 12 11
not-leave+not-work 5 -16 18 24
not-leave+person 5 13 8 -2 9 -2 18 -3
not-leave+room 5 13 18 -4
not-leave+stuck 5 6 8 -2
not-leave+we 5 4
not-move+person 4 6
not-move+way 4 4
not-move+we 5 10 12 -5
not-open+not-work 5 20 10 -2 11 -2 13 -2 14 -3 16 -2 18 -2
not-open+open 7 2
not-open+past 1 5
not-open+person 1 5 5 2 16 -3
not-open+piece 13 3
not-open+room 5 13 14 -2
not-open+smell 1 3
not-open+smoke 1 6 16 -3
not-open+stuck 13 3
not-open+water 7 5 9 -2
not-open+we 5 6 16 -2
not-rise+person 4 4
not-stop+pipe 7 20 9 -3 14 -2 18 -2
not-stop+wall 6 -2 7 7
not-stop+water 7 14 9 -12
not-work+person 11 6 18 -2
not-work+power 10 -4 13 10
not-work+room 5 14 8 -2 10 -2 11 -2 13 5 14 -3 15 -2 18 -2
not-work+socket 2 -2 9 -2 10 31 11 -2 12 -2 13 -2 14 -3 15 -2 16 -2 18 -5
not-work+way 10 2
not-work+we 9 -3 10 7 11 5 12 4 18 -5
open+person 1 -7 4 2 16 8
open+piece 5 -4 12 5
open+pipe 7 -3 9 3
open+power 7 5 9 -4
open+smoke 1 -7 16 9
open+spark 1 15 2 -5 6 -2 14 -2
open+stuck 5 -4 12 5
open+surface 7 -3 9 3
open+water 7 2
open+way 6 8 16 -6
open+we 7 -4 9 3 11 7 14 -3
open+wet 7 -5 9 6
open+work 14 12 18 -2
paper+past 18 2
paper+person 4 -7 18 8
paper+power 0 -2 11 3
paper+room 7 7 18 -4
paper+routine 18 9
paper+shock 2 -14 18 15
paper+smell 0 4 18 -3
paper+smoke 1 -11 18 14
paper+soon 18 5
paper+threat 3 -8 18 12
paper+water 9 -11 14 -2 18 24
paper+we 0 -2 3 -6 11 3 18 7
past+person 4 -7 5 16 9 2 12 -7 14 -2 16 -2 18 6
past+piece 5 -14 12 15
past+pipe 7 -2 9 10 11 -2 18 -3
past+routine 4 -7 5 -2 7 -2 12 9 14 7
past+shock 12 2
past+smell 1 5
past+soon 6 2
past+stuck 5 -14 12 15
past+surface 7 -2 9 -2 11 -2 14 6 16 6
past+tree 7 -3 14 -3 16 2 18 11
past+water 7 -7 9 6 14 8
past+way 7 -2 12 3 14 -5 16 17 18 -4
past+we 4 -5 5 -8 12 11 18 6
person+piece 5 2
person+pipe 9 7 18 -3
person+power 9 -2 11 4
person+railing 6 4 12 2
person+ringing 1 7 3 5 5 14 12 -9 15 -4 16 -4 17 -2
person+room 0 -2 1 2 3 7 5 3 8 -2 17 -5 18 3
person+routine 3 -4 4 -5 5 -3 12 10 15 4 17 -2 18 4
person+safety 1 3
person+shock 2 10
person+smoke 1 -10 4 -2 16 22
person+socket 2 3 10 -2
person+soon 10 6
person+spark 2 -6 17 15
person+stuck 5 10 12 -6
person+sulphur 14 -3 16 21 17 -2 18 -4
person+surface 1 8 14 -2 16 -3
person+threat 3 8 18 -2
person+tobacco 5 -2 12 -5 16 18 17 -2
person+trapped 5 10
person+tree 14 -2 18 8
person+wall 2 3 3 -6 4 2 6 -5 14 -2 16 8 17 15 18 -6
person+way 3 2 4 6 5 -3 6 -3 7 -6 9 -2 10 -2 11 -2 12 7 14 -2 15 -2 16 11 17 6 18 -5
person+we 0 9 1 13 3 8 4 -4 5 -5 6 -5 7 11 9 5 10 -3 11 -2 13 -2 14 -2 15 -2 16 -6 18 -13
person+weapon 3 11 16 -2 17 -5 18 12
person+wire 2 4 6 -3
pest+we 5 -2 7 -2 10 -3 16 18 18 -3
piece+room 6 7 14 -3
piece+socket 9 13 10 -4 18 -3
piece+stuck 5 2 6 3 10 -2 13 4 14 3 18 3
piece+way 6 6
piece+we 6 8 7 -4 9 -4 12 -2 14 -2 18 8
piece+weapon 13 6
piece+work 9 -5 18 13
pipe+power 9 -3 11 5
pipe+room 0 -2 7 2 11 3
pipe+routine 0 2
pipe+smell 1 3
pipe+spark 2 -5 11 10
pipe+sulphur 0 2
pipe+surface 7 -3 9 3
pipe+wall 6 -2 7 7
pipe+water 7 3 9 -2
pipe+way 7 9 9 -8
pipe+we 0 -4 7 22 9 2 11 -2 14 -2 17 -2 18 -5
pipe+wet 7 -2 9 3
power+room 0 -2 2 -3 7 -6 9 -2 10 29 14 -3 16 -2 18 -4
power+routine 10 32 11 -2 14 -2 15 -2 18 -16
power+shock 2 5
power+socket 10 4
power+water 7 4 9 -6 11 4
power+way 10 7
power+we 0 -3 11 5
railing+routine 5 -2 12 4
railing+shock 2 8 14 -2
railing+surface 14 3
railing+wall 6 3
railing+way 6 7 14 -3
railing+we 5 -2 6 5 12 4 14 -2
ringing+room 1 13 15 -6
ringing+wall 0 5
ringing+we 0 2
rise+we 0 5 11 -3
room+routine 10 -2 11 -2 14 -3 15 7 18 9
room+shock 2 2 10 -2
room+smell 0 4 10 -2 14 -2 16 13 18 -3
room+smoke 1 4 6 -2 16 11 18 -2
room+socket 2 4 10 9 14 -2
room+stuck 5 4 6 2 8 -2 9 -2 10 16 11 -2 13 -2 18 -5
room+sulphur 0 5 16 -2
room+surface 9 -2 10 -2 11 -2 14 22 16 -2 18 -4
room+tobacco 1 -10 16 15
room+touch 2 3 10 -3
room+wall 6 -10 14 12
room+water 7 12 14 -2
room+way 1 2 6 -3 16 10
room+we 0 -3 2 -2 3 16 5 -2 6 -2 10 -3 11 5 13 -2 14 9 15 -2 16 -2 17 -2 18 -7
room+weapon 3 -8 17 -5 18 14
room+wet 7 2
room+work 10 23 14 -5 18 -5
routine+safety 9 -2 10 -2 11 -2 14 -4 15 -10 18 32
routine+shock 2 -3 12 4
routine+wall 12 11 16 -5 18 -2
routine+water 9 25 18 -13
routine+way 12 7 18 -2
routine+we 2 -4 4 -5 5 -2 12 10 16 -2 18 9
routine+wire 10 29 14 -2 15 -2 18 -15
safety+squeak 9 -2 10 -3 14 37 15 -8 16 -2 17 -3 18 -7
safety+way 14 8
safety+we 5 -2 9 -3 10 -2 11 -2 14 -6 15 -11 16 -2 17 -2 18 39
shock+socket 2 5 10 -4
shock+touch 2 6 10 -3
shock+water 2 8 9 -6
shock+we 2 -3 12 8 18 -2
smell+smoke 1 22 10 -3 16 -9 18 -2
smell+socket 1 -4 2 11 10 -3
smell+spark 2 9
smell+stuck 2 6
smell+sulphur 0 12 11 -3 16 -4
smell+wall 14 -4 16 22 18 -6
smell+way 1 3 6 -2 9 -2 10 -3 11 -2 14 -3 15 -2 16 22 18 -4
smell+we 0 12 1 -8 7 -2 10 -2 11 -2 16 17 18 -4
smoke+socket 1 -10 2 15 10 -2
smoke+surface 1 8 14 -2 16 -3
smoke+tobacco 1 -20 16 29
smoke+way 1 8 2 -3 6 -3 16 7 18 -2
smoke+we 1 7 16 -2
smoke+wire 1 2 2 -2
socket+spark 1 -2 2 12 10 -3 11 -2
socket+squeak 2 2 10 3
socket+stuck 9 12 10 2 14 -2 18 -3
socket+touch 2 3 10 -3
socket+wall 2 9 10 -6
socket+water 2 13 9 -6 10 -3
socket+way 2 4 10 4
socket+wet 2 3
socket+wire 10 4
socket+work 10 11 13 -5
soon+tree 6 5
soon+way 6 2
soon+we 10 6
spark+stuck 2 9
spark+way 1 -2 2 10
spark+we 1 -2 2 18 18 -2
squeak+way 14 8
squeak+we 5 9 14 -4
stop+water 9 5
stop+we 18 7
stuck+way 6 3
stuck+we 5 10 9 -4 12 -2 14 2 18 5
stuck+weapon 13 8
stuck+work 9 -5 10 15 11 -2 13 5 14 -5 15 -2 18 5
sulphur+wall 14 -3 16 21 17 -2 18 -4
sulphur+we 0 2 16 -2
surface+tobacco 14 -4 16 14 18 -3
surface+wall 6 -6 14 19 16 -2 18 -2
surface+water 7 -4 13 6 14 5
surface+way 6 -6 11 -2 16 9
surface+we 6 -2 7 -3 14 8 16 9 18 -4
surface+wet 7 -4 9 5
threat+we 3 -2 18 9
threat+weapon 3 10 18 -3
tobacco+way 6 -2 16 18 17 -2 18 -2
tobacco+we 6 -2 14 -4 16 23 17 -2 18 -4
trapped+we 5 14 15 -3 16 -2
tree+way 7 -3 10 -2 14 -5 16 -2 18 22
tree+we 14 -3 18 10
wall+water 7 6 9 -3
wall+way 2 2 6 3 14 2 16 -2
wall+we 5 -2 6 -5 7 31 9 -3 10 -2 14 -2 16 -2 17 -3 18 -7
wall+wet 6 -2 7 -3 9 -3 10 -2 14 28 15 -2 16 -4 17 -2 18 -4
wall+wire 2 17 6 -5 10 -6
water+way 7 6 9 8 11 -2 16 -2
water+we 7 -3 9 6 13 5
water+wet 7 14 9 -7 16 -2
water+work 6 -2 7 -5 9 9
way+we 0 -2 1 14 2 6 5 -3 6 9 9 -3 10 -3 11 -2 12 -2 13 -2 14 -4 15 5 17 -4 18 -7
way+weapon 3 18 8 -4 16 -2 18 -3
way+wet 7 2 9 -3
way+wire 2 -2 6 -4 8 -3 10 26 14 -2 16 -3 18 -2
we+weapon 3 7 18 -3
we+wet 7 -3 9 7
we+wire 2 14 6 -4 8 -4 10 -2
we+work 9 -5 18 12
~<16> 16 -4 18 9
~<ab> 16 -3 18 7
~<abe 1 2 3 -3 12 2 17 5 18 -2
~<abf 9 8 16 -2
~<abg 6 -2 7 2 9 -2 14 5 15 13 18 -6
~<abo 7 2 14 -2 16 2 17 5 18 -3
~<abs 8 9 11 2 14 -6
~<acr 2 -4 10 5
~<aft 7 -2 14 2 18 10
~<aga 1 -3 2 -3 5 -3 7 -2 9 -2 12 5 14 3 15 -3 16 -3 17 -2 18 16
~<ala 1 4 5 2 9 -2 10 -3 11 -2 14 -3 15 9 16 -2 17 10 18 -6
~<all 1 -3 7 -4 9 6 10 2 11 -3 12 -2 14 -4 15 -2 17 5 18 11
~<alt 3 -3 14 2 18 3
~<am> 1 -3 3 9 5 3 7 -2 14 -2 15 -2 16 -2 17 2
~<an> 3 -6 4 -3 5 7 9 -2 12 -3 14 3 17 2 18 8
~<and 0 4 3 7 4 4 5 4 9 -2 10 -2 11 -3 14 -2 15 -3 16 -3 17 3 18 -3
~<anf 2 10 12 3 13 -4 18 -2
~<ang 1 2 3 2 18 -2
~<ans 5 3 12 -3 14 10 18 -4
~<any 5 -2 8 13 9 -3 10 -2 14 -5 15 -3 16 -3 17 -2 18 15
~<are 0 -2 1 8 3 3 7 14 11 -3 12 -3 14 -9 15 -4 17 5 18 -3
~<arm 2 10 3 2 4 2 13 -4 18 -2
~<aro 15 9 18 -2
~<ask 5 -5 12 5 15 -2 18 5
~<at> 0 -2 1 -2 4 -2 5 -3 6 -3 7 -6 8 -5 9 3 10 10 12 -2 14 -7 15 -8 16 8 17 14 18 7
~<att 4 -3 14 7 18 3
~<auc 1 -7 10 3 18 5
~<auf 5 2 9 -2 11 -2 12 7 14 -2 15 -2 16 9 18 -5
~<aus 0 7 5 2 6 4 7 2 8 -2 9 -2 13 -2 14 -6 15 10 16 -5 17 -2 18 -2
~<awa 14 -2 18 14
~<bab 2 -3 11 2 17 6 18 -2
~<bac 5 6 6 -2 7 14 9 5 10 -2 11 -3 13 2 14 -5 15 -3 16 -3 17 -2 18 -2
~<bad 8 -2 14 5 16 2
~<bal 1 -2 5 6 7 -2 9 -2 11 -2 14 5 15 -2 16 8 18 -4
~<ban 2 -4 5 -2 6 2 9 -2 10 -2 14 -4 15 -2 16 -2 17 14 18 10
~<bas 7 2 12 3 17 6 18 -2
~<bat 3 15 4 5 6 -3 9 3 11 -2 15 3 16 -3 17 -3 18 -7
~<bau 14 8 17 6 18 -2
~<be> 9 6 10 -6 14 9 15 -2 16 -2 18 3
~<bea 17 3
~<bec 17 2
~<bed 1 -3 3 9 8 -3 15 2 16 2 18 -3
~<bee 5 7 7 -2 12 -5 14 -3 15 14 17 -3 18 -6
~<beh 0 6 5 5 9 -2 13 -4 14 2 16 4 18 -5
~<bei 0 5 1 8 5 -2 6 -2 7 12 9 -2 10 -2 14 -3 16 -5 17 -2 18 -6
~<bek 2 2 18 7
~<bel 7 -2 10 13 12 2 14 -3 15 -7 17 4 18 -2
~<ben 14 4 18 10
~<bet 5 2 12 3
~<big 6 9
~<bik 9 -2 10 -2 14 -3 15 26 16 -2 18 -7
~<bil 4 -5 9 -2 18 8
~<bin 1 9 7 -3 18 4
~<bis 17 2
~<bit 0 3 2 6 5 -2 6 -2 7 -2 9 -2 10 8 11 4 12 -3 13 -5 15 2 17 -2
~<bla 1 19 4 -6 9 -2 10 15 11 -2 14 -2 15 -2 16 -2 17 -3 18 -7
~<ble 11 7 16 2 18 -3
~<bli 2 3 9 -2 10 4 14 2 15 5 18 -3
~<blo 0 11 1 -2 4 -4 6 2 7 -2 11 -2 14 -4 15 5 16 3 18 2
~<blu 4 2
~<boi 0 3 7 3 9 -3 11 14 15 -2 16 -2 18 -4
~<bot 8 -8 16 14
~<box 2 2 7 23 9 -2 10 -3 14 -3 15 -2 16 -3 18 -4
~<bra 1 -6 4 2 5 -2 7 5 9 -2 10 -3 11 8 14 3 15 6 16 -2 17 -2
~<bre 0 -2 1 9 3 7 4 5 5 -5 7 -2 9 -2 11 15 12 2 13 -2 14 -4 15 -3 16 -3 17 -3 18 -9
~<bri 6 5 15 3 18 2
~<bro 1 -2 4 3 5 4 8 -6 9 -3 12 -2 13 -2 14 6 15 -4 16 4 17 -2 18 5
~<bru 13 3
~<buc 7 3
~<bui 0 12 1 -3 7 -6 8 2 9 2 11 -2 14 -2 17 4
~<bul 2 -2 7 3 9 -2 10 6
~<bur 7 5 9 -2 10 2 11 -3 15 -2 16 -2 18 9
~<but 10 -3 11 2 12 5 13 3
~<by> 2 -2 5 -3 6 20 7 -2 8 -2 10 -3 11 -3 12 5 14 -6 15 -3 16 -4 17 -2 18 9
~<cab 2 -5 10 7
~<cal 7 2 9 -2 10 -2 12 7 14 -2 15 -2 16 -2 18 10
~<cam 4 -2 6 -2 7 7 9 -3 10 -2 11 2 12 -2 13 -2 14 12 16 -2 17 -2
~<can 1 4 3 -6 5 11 6 -2 7 2 8 6 9 -5 10 -3 12 -3 13 -2 14 -6 15 5 16 -4 17 -2 18 10
~<car 3 -3 4 -6 5 -3 9 -5 10 16 11 -3 12 -2 14 -6 15 13 16 -2 17 8 18 -5
~<cat 9 -2 11 -2 14 -2 15 -2 17 13 18 4
~<cei 2 2 7 3 9 -4 14 4
~<cel 7 14 8 -2 10 -2 11 -2 16 3 17 -2 18 -4
~<cha 15 3 18 4
~<che 7 -2 9 2
~<chi 3 2 9 2 11 -2 15 3 17 -2
~<cle 4 2 14 -2 15 -2 18 4
~<clo 1 10 8 -4 13 3 14 -3 17 3
~<col 5 5 7 -2 9 3 11 5 14 5 15 -2 16 -2 18 -5
~<com 5 -2 7 3 9 -3 10 -2 12 4 13 -2 15 -2 17 -2 18 8
~<con 17 7
~<coo 0 9 9 -2 16 7 17 -4 18 -3
~<cor 1 2 14 -3 16 2 17 6 18 -2
~<cou 3 4 9 -2 10 -3 11 -2 14 6 16 -3 17 3 18 6
~<cov 10 4
~<cra 1 3 2 -2 6 2 9 3 14 6 16 -2 18 -2
~<cre 6 9 14 4 17 -2 18 -2
~<cup 14 3
~<cut 7 -2 9 -2 10 7 11 -2 14 -3 15 -2 16 10
~<da> 6 -2 7 -2 18 10
~<dac 1 6 2 -2 6 5 14 -3 18 -2
~<dam 7 -4 18 8
~<dan 14 -5 15 -2 16 -2 17 -2 18 20
~<dar 9 2 10 5
~<das 4 -4 6 5 7 4 9 -3 12 -2 13 -2 14 5 15 2 16 -2 17 -2 18 3
~<day 1 -3 10 4 14 -3 15 -2 17 9 18 3
~<dea 10 2 15 4 18 -2
~<dec 6 8 9 -2 16 2 18 -2
~<def 10 5 12 -2 14 -4 15 3 18 9
~<dem 1 5 5 -3 9 2 10 -2 12 2 14 3 16 -2 18 2
~<den 1 -6 2 8 12 2 13 -3 18 5
~<der 4 4 6 2 9 -3 10 -2 11 3 12 2 14 2 16 2 18 -8
~<det 15 6 18 -2
~<die 3 -2 4 -2 7 3 11 4 13 -2 14 3 16 2 18 -4
~<dir 9 -2 10 -2 11 -3 13 2 14 5 15 -2 16 -4 18 13
~<dis 5 -2 9 -3 10 -2 11 -3 12 4 13 10 14 -4 15 21 16 -2 17 -2 18 -11
~<diz 0 5 11 -2
~<do> 0 -2 7 2 14 -2 15 -2 18 10
~<doe 5 -3 9 2 11 -2 12 10 13 8 14 -2 15 3 16 -2 17 -2 18 -6
~<don 1 2 8 -4 17 5
~<doo 0 -2 1 3 4 -2 5 3 7 -2 8 4 9 -3 10 -3 11 -3 12 -2 14 11 15 2 16 -2 17 2 18 -7
~<dow 2 17 5 -5 9 -3 10 -7 11 -2 12 8 14 8 15 -2 16 -3 17 -2 18 -7
~<dra 7 -2 9 2 10 -2 13 3 16 5
~<dre 11 6
~<dri 6 -2 9 5 10 -3 11 6 14 12 15 -4 16 -3
~<dro 6 2 7 -5 9 3 11 3 14 -2
~<dru 7 9 9 -5
~<dry 1 2 13 4
~<dum 7 2 16 2 18 -2
~<dun 13 3
~<dur 1 2 2 7 6 6 10 2 13 -3 14 -4 18 -2
~<dus 9 5 11 5 16 -5
~<eck 6 2 14 -2
~<eim 9 2
~<ein 4 2 5 -2 12 2 13 2 14 3
~<ele 9 -2 10 2 12 9 14 -2 15 -2 16 -2 18 4
~<emp 5 -2 9 6 12 2 18 -2
~<end 1 2 12 3 18 -2
~<eno 8 11 18 -3
~<ent 2 -2 6 12 9 -2 14 2 15 -2 16 6 17 -2 18 -6
~<er> 3 11 4 4 14 -2 18 -4
~<erd 0 8 5 -2 12 2 18 -4
~<es> 0 2 1 6 2 4 5 -3 7 8 9 -3 10 3 11 -3 12 -3 13 -3 14 -5 15 -3 16 -3 17 -3 18 10
~<etw 15 7 18 -2
~<eve 1 5 4 -3 6 -2 7 -2 9 3 11 -3 14 -3 15 -4 16 2 17 21 18 -5
~<exp 1 6 12 3 18 -3
~<fah 10 -2 12 10 14 3 15 3 16 -3 18 -3
~<fal 14 -2 16 7
~<fan 10 7 14 -2
~<fas 6 4 14 -2
~<fat 18 2
~<fau 9 3
~<fee 0 2 3 -3 18 4
~<feh 6 -2 13 3 14 10 15 2 18 -6
~<fel 10 4 13 4
~<fen 14 17 15 -2 18 -4
~<feu 0 5 1 -2 7 -2 15 10 16 -2 18 -2
~<few 9 3 11 4
~<fig 3 12 6 -2 9 -2 10 -2 14 -2 15 -2 16 -2 17 11 18 -3
~<fil 7 -2 9 -4 17 9
~<fir 0 -2 1 8 5 -4 6 -2 7 -2 9 -3 10 -3 11 -3 13 -4 14 3 15 11 16 -3 18 6
~<fiv 14 -3 18 14
~<fix 14 -2 16 -2 18 10
~<fla 3 6 5 -4 7 2 9 -2 10 3 11 2 12 3 14 -2 15 -2 17 -2 18 -4
~<fli 6 -14 10 3 12 3 14 15 18 -2
~<flo 2 -3 5 2 10 2 12 3 14 2 17 2
~<flu 2 2 9 4 14 -2 15 3 18 -3
~<fob 15 3
~<foo 6 13 10 -2 14 -2 16 -2
~<for 4 -3 5 4 7 -3 9 2 11 3 14 -3 16 -3 18 7
~<fou 7 6 14 -2 16 5 17 -2
~<fra 3 2 12 3 17 -2
~<fre 11 6 13 8 14 -2 18 -3
~<fri 9 -3 13 7
~<fro 6 -2 7 3 8 -2 9 -3 10 -2 15 2 16 2 17 6
~<ful 6 -2 7 -8 9 6 10 -2 11 -2 14 15 15 -2 16 -3 17 7 18 -5
~<fun 10 2 13 2
~<fur 14 -3 16 6 18 6
~<fus 10 10 13 -5
~<gan 0 -2 7 -2 9 3 11 2
~<gar 6 5 7 -3 9 -2 10 5 11 -4 12 -2 13 -2 14 7 15 -3 16 4 17 -2 18 3
~<gas 0 6 1 -2 9 -2 10 -2 14 -2 15 -2 16 -2 18 11
~<gav 6 18 10 -2 14 -2 16 -3 18 -2
~<geb 9 13 14 -3 18 -3
~<gef 2 2 4 2 6 -3 13 3 14 2 18 -2
~<geg 1 2 3 11 14 -2 15 3 18 -3
~<geh 5 3 12 2 14 4 15 2 16 -2 18 -3
~<gek 6 6 14 -3
~<gel 0 4 7 -4 9 -2 14 10 16 3 18 -3
~<gep 7 4 9 -2 15 6 18 -2
~<ger 9 -2 10 -3 11 -2 14 -5 15 -2 16 12 17 18 18 -7
~<ges 5 -2 6 9 7 -2 9 -3 11 -2 14 12 16 -4 18 -6
~<get 2 -2 4 4 5 3 7 -2 9 -4 11 4 14 -5 15 -3 16 -3 18 11
~<gew 11 3 14 7 15 -2 16 2 18 -4
~<gla 4 4 8 3
~<glu 0 -3 3 -12 10 5 11 5 18 11
~<go> 12 5 18 2
~<goe 10 -2 14 -2 15 2 17 15 18 -3
~<goi 1 3 10 -13 11 24 14 -2 15 -2 18 -2
~<gon 1 11 2 2 16 -4
~<goo 14 -2 18 9
~<gra 4 -2 11 2 14 -3 16 14 18 -2
~<gri 1 2 12 6 14 -2 16 6 17 -4 18 -3
~<gro 5 5 6 3 12 -4 17 3
~<gun 3 -4 7 -6 17 9 18 7
~<gut 0 5 6 3 9 -2 14 13 15 -2 16 -2 17 -2 18 -7
~<hab 10 -2 11 -3 14 -3 15 17 16 -2 17 -2
~<had 4 -6 9 2 11 -2 18 11
~<hal 1 8 2 -3 10 4 13 2 15 -2 16 -2
~<han 1 8 5 5 6 3 9 -2 11 -2 14 -4 15 3 16 -2 18 -3
~<has 1 3 3 6 5 11 6 4 7 -3 9 3 11 -2 14 -5 15 4 16 -5 17 -5 18 -6
~<hat 4 2 5 -3 6 8 12 3 13 2 14 2 15 -2 16 -2 18 -4
~<hau 4 11 6 -2 8 11 10 -2 11 -2 12 -2 14 3 15 -2 16 -4 17 -3
~<hav 3 -2 6 -2 14 -3 15 -2 18 12
~<he> 1 -2 3 22 4 7 9 -2 14 -2 15 -2 17 -2 18 -9
~<hea 2 -2 4 -2 5 5 7 -5 9 4 10 -2 11 11 12 -5 13 2 14 2 15 -2 16 -2 18 -2
~<hei 0 -2 9 -2 10 -2 11 16 13 2 14 -2 18 -3
~<hel 1 -2 5 -2 7 -4 9 2 14 -3 15 -2 16 -2 17 -2 18 18
~<her 2 5 4 8 5 9 6 -2 7 9 8 2 9 -3 10 -4 11 2 12 -2 14 -5 15 -9 16 -3 17 -5
~<heu 1 2 6 4 14 -3 15 -3 18 11
~<hig 6 4 9 -2 11 2 14 -4 18 3
~<hil 3 2 5 3 17 -2
~<him 5 11 12 -8
~<hin 1 -2 5 -2 8 17 12 3 14 -8 15 -2 18 -2
~<his 0 9 3 3 13 -4 18 -2
~<hit 0 13 3 3 6 5 7 -2 9 -3 14 -3 17 -2 18 -5
~<hob 13 3
~<hoc 7 16 9 -8
~<hof 6 3 10 2 14 -3 15 3 16 3 17 2 18 -4
~<hol 5 9 6 12 12 -3 14 -6 15 -2
~<hom 6 -2 14 -2 18 12
~<hos 9 9 18 -2
~<hot 1 2 7 -2 9 4 10 -2 11 11 13 2 14 -2 18 -4
~<hou 5 6 7 -2 12 -4 14 -3 18 8
~<hum 9 -2 10 27 14 -6 15 -8 17 -2 18 -3
~<hun 9 -2 10 -2 11 -2 12 -3 14 -6 15 -2 16 25 17 3 18 -2
~<hur 3 13 4 -4 5 2 12 -2
~<hus 3 -10 18 11
~<ich 2 5 5 3 6 -2 7 -2 8 3 9 -3 10 -4 11 -3 12 -3 13 -4 14 -7 16 -4 17 2 18 22
~<im> 5 -4 10 5 12 2 16 2
~<imm 9 -2 10 3 14 -4 15 -2 18 13
~<in> 0 -2 2 3 5 3 7 6 9 -2 11 -2 12 -3 15 -3 16 3 17 3 18 -5
~<ins 1 -2 8 11 9 -2 10 6 14 -3 18 -2
~<int 1 -4 2 -2 3 9 9 -2 10 2 14 -2 15 3 16 4 18 -3
~<is> 2 3 3 3 8 2 9 -3 16 -4 17 -4
~<ist 4 4 6 -5 7 -2 8 -2 9 -4 10 7 13 -2 14 9 16 -2 17 -3
~<it> 0 4 4 -3 7 -2 9 -4 10 -5 11 -4 13 -2 15 -2 16 4 17 -4 18 24
~<its 5 -3 6 -2 7 4 8 14 11 5 14 -5 15 -2 16 -2 18 -3
~<jah 1 -7 6 -2 14 10 18 4
~<jed 8 17 14 -2 15 -2 18 -4
~<jem 12 3 16 -2
~<jet 2 2 6 -3 14 3
~<jus 6 12 14 -5 15 -2 18 -2
~<kab 2 4
~<kam 6 2 15 6 18 -2
~<kan 8 8 14 -6 16 -2 17 6
~<kap 9 -2 15 -3 16 -2 18 13
~<kee 5 -5 9 -3 10 -11 11 16 13 -2 14 -5 15 14 17 -2
~<kei 7 -3 9 9 10 -2 11 7 13 4 14 -4 15 -3 16 -2 17 3
~<kel 0 2 1 -3 7 4 9 -2 10 10 11 -2 14 -2 15 2 16 4 17 -2 18 -5
~<key 14 -3 15 6 17 -2 18 9
~<kid 7 -4 17 8
~<kil 3 9 14 -2 17 2 18 -3
~<kin 12 3 18 -2
~<kit 3 -3 7 2 10 -2 11 -2 14 -2 15 -2 16 -2 17 -2 18 23
~<kle 14 14 15 -2 18 -3
~<kli 15 12 18 -3
~<klo 9 22 12 -2 14 -4 15 -2 17 -2 18 -4
~<kna 14 6 17 2
~<kni 1 4 17 -2 18 4
~<kno 6 -2 9 8 11 4 13 3 14 -2 17 -3 18 -2
~<kom 6 2 7 9 8 8 10 -3 11 -3 12 4 13 -2 14 -7 15 -4 16 -4 17 -2 18 3
~<kra 13 3 17 -2 18 2
~<kri 2 2
~<kuc 1 3
~<kuh 13 11 18 -2
~<kum 0 7 11 -2 18 3
~<lam 1 -2 2 6 10 15 12 -6 18 -2
~<lan 10 3 12 2 14 -2
~<las 2 -4 5 -4 7 -4 11 4 12 4 16 -2 18 15
~<lat 9 -2 12 3 14 -4 17 10 18 2
~<lau 13 3 14 -2 16 3 17 3 18 -4
~<lea 9 14 10 -2 15 -2 17 -2 18 -5
~<lee 1 2 5 -2 12 4
~<lef 1 -2 3 -3 14 -2 16 6 17 -2 18 6
~<lei 0 5 4 2 18 -2
~<let 1 -7 14 10 18 4
~<leu 10 7
~<lev 7 4 9 -4 14 11 15 -3 18 -2
~<lic 10 5
~<lie 5 -2 10 -2 12 2 16 10 18 -2
~<lif 5 4 9 -2 10 -4 11 -2 12 23 14 -4 15 -2 16 4 17 -3 18 -6
~<lig 9 -2 10 -7 11 15 12 6 13 4 14 5 15 -2 16 -3 17 -2 18 -6
~<lik 7 2 9 -2 14 -2 15 -2 16 -3 18 14
~<lit 12 3 13 2
~<liv 7 2 12 2
~<loc 5 6 6 -8 8 2 9 -2 10 -2 11 -2 14 4 15 15 16 -2 18 -6
~<loo 2 -4 9 2 10 4 11 2 15 -2 16 -2 17 -2 18 9
~<los 9 -2 10 2 14 3 15 5 18 -2
~<lou 8 -4 10 2 13 5 14 -2 17 11 18 -3
~<luf 0 -3 1 2 11 3
~<lyi 4 2
~<mac 2 9 9 -3 13 6 16 -2 17 -2 18 -2
~<mai 7 6 8 3 9 2 11 -2
~<mak 0 8 9 -2 11 -2 12 5 13 -4 15 10 17 -5 18 -2
~<man 1 8 7 6 14 -2 16 -4 17 -2 18 -2
~<mar 11 -4 14 5 18 5
~<mat 6 -2 14 20 15 -2 18 -5
~<me> 2 8 3 5 5 4 6 8 9 -4 10 -2 11 -2 13 -5 14 -5 15 -2 16 -2 18 3
~<meh 6 4 7 13 10 -2 14 -2 16 -2 18 -2
~<mei 3 6 5 2 8 4 9 -2 11 -2 12 3 14 -7 16 -2 17 -2 18 4
~<mel 2 2
~<met 2 -3 9 7
~<mic 3 9 5 4 9 -2 10 -3 11 -2 14 -7 15 18 16 -2 17 -2 18 -8
~<min 5 5 7 3 9 -3 12 -2 15 2
~<mir 0 5 2 7 5 2 6 -3 12 8 13 -4 14 -2 16 -4 18 -2
~<mis 6 12 9 17 10 -2 14 -9 15 -2 16 -2 18 -5
~<mit 14 5 15 -2 17 2 18 4
~<mon 3 -2 5 -5 7 -2 12 9 14 -2 15 -2 17 -2 18 11
~<mor 5 -2 6 4 7 -3 9 9 14 -3 16 -3 18 3
~<mos 6 -2 14 21 15 -2 16 -2 18 -4
~<mot 11 4 12 3 18 -2
~<mov 5 4 18 6
~<mul 1 4
~<mus 5 -2 9 3 10 -3 12 2 13 2 14 11 15 -3 16 -3 17 8 18 -10
~<mut 12 5 16 -2
~<my> 0 2 3 7 4 8 5 5 6 3 9 -5 10 -3 11 -2 13 -2 14 -6 15 -3 16 -4 17 -4 18 9
~<nac 0 2 3 -2 7 -2 15 -2 17 17 18 -7
~<nas 14 6
~<nea 4 -5 6 6 14 -2 18 5
~<neb 17 6
~<nee 2 -4 6 -2 8 -2 9 2 12 -2 13 -2 14 13 15 2 16 4 17 -3
~<nei 1 -7 5 -3 7 -4 12 4 15 -6 16 4 17 10 18 7
~<neu 5 -2 6 -2 9 -4 10 -3 11 -3 12 -2 13 -2 14 -6 15 2 16 -3 17 -3 18 35
~<new 6 -2 7 -2 10 -2 11 -5 12 -2 13 -2 14 10 15 6 16 -5 17 -3 18 15
~<nex 1 11 14 -8 15 -3 16 4
~<nic 2 -2 6 -2 11 8 12 3 13 5 14 -4 15 -2 18 -2
~<nie 5 -2 14 -2 18 11
~<nig 1 -2 3 -2 5 -2 7 -2 9 5 10 12 11 -3 12 -2 13 -2 14 -8 15 -9 16 -3 17 24
~<no> 0 -2 7 -4 9 8 10 3 11 13 12 -2 14 -5 15 -3 16 -3 17 -2
~<nob 18 8
~<noc 6 2 9 -2 10 -3 14 4 15 -2 18 10
~<noi 12 6
~<not 1 -2 4 2 5 -2 12 4 14 -2 18 7
~<now 3 11 7 -3 10 -2 11 -2 14 -2 18 6
~<nur 9 -2 10 -2 14 12 17 4 18 -7
~<obe 6 2
~<of> 1 7 5 -2 7 -3 9 -3 10 -2 14 2 15 5 16 4 18 -3
~<off 1 -2 4 -2 7 7 8 12 9 -3 11 -2 12 -2 14 -5 15 -2 16 -4 17 4 18 2
~<ohn 8 17 9 -2 13 2 14 -2 15 -2 18 -4
~<old 5 9 12 -7 14 -2 16 8 18 -3
~<on> 1 4 2 3 3 2 4 -2 5 4 6 2 7 -3 9 3 10 2 11 -2 13 -4 15 -3 18 -2
~<one 3 11 6 9 8 9 9 -2 10 -2 14 -4 15 -2 16 -3 17 -3 18 -6
~<onl 5 -4 7 -4 9 -5 10 3 11 12 12 4 18 -2
~<ope 8 3 14 7 16 -4 18 -2
~<our 1 -2 6 -2 7 2 9 -2 10 2 11 -2 14 6 16 2
~<out 0 4 1 5 3 5 5 2 6 -2 7 -3 10 -3 11 6 12 2 14 -9 15 13 16 -3 17 -3 18 -7
~<ove 1 2 2 -2 5 -3 6 11 7 2 9 -4 10 -2 11 -2 12 2 13 7 14 -4 16 2 17 -2 18 -4
~<pai 3 -3 14 6 18 2
~<pan 6 5 14 -3
~<par 0 -2 1 -2 3 -4 4 -2 5 -2 9 -6 10 17 11 -4 12 -2 13 -2 14 -2 15 21 16 -4 17 -4
~<pat 16 5 18 -2
~<pay 7 -6 14 -3 15 -2 18 21
~<peo 12 2 16 3
~<per 4 2 18 3
~<pie 13 4
~<pip 0 9 7 3 9 6 14 -2 17 -3 18 -3
~<pit 9 -2 10 23 14 -3 15 -3 17 -3 18 -3
~<pla 7 2 9 -2
~<ple 2 -2 4 -5 7 -4 8 -3 9 3 11 -2 12 -2 14 -2 18 20
~<plu 9 2 10 -2 18 3
~<pou 9 2
~<pow 2 24 9 -2 10 2 11 -2 14 -4 15 -2 16 -2 17 -2 18 -5
~<pra 2 -2 6 12 9 -2 14 -6 15 6 16 -2
~<pre 5 5 7 -3 9 5 12 -3
~<pro 5 -5 7 -2 8 -3 11 -2 12 4 15 -2 16 -2 18 18
~<pud 7 -2 11 -4 14 -2 16 12
~<pul 4 4
~<pus 8 12 14 -2 18 -3
~<put 4 -6 5 -2 6 2 7 -2 12 4 14 2 16 -2 18 10
~<qua 1 4 5 5 12 -4 13 -2 16 -2
~<qui 12 3 14 6
~<rad 0 -2 7 3 9 -2 11 18 14 -2 16 -6 18 -3
~<rai 4 -2 9 -2 10 -2 11 -3 14 22 15 -2 16 -2 18 -3
~<rat 16 8
~<rau 1 5 5 5 9 -2 11 -2 12 -3 14 -4 15 7 17 -2 18 3
~<rea 5 16 6 -2 8 2 11 4 14 -3 15 -2 16 -3 17 -3 18 -4
~<reg 6 4
~<rei 6 14 12 -2 14 -6 16 2
~<rep 2 -4 7 -2 9 7 14 4
~<res 4 -6 5 -5 12 5 18 8
~<ric 7 -8 9 9 12 2
~<rie 0 4 1 -2 2 2 9 3
~<rin 15 -2 17 -2 18 13
~<ris 7 4 9 -4 14 8 18 -2
~<roh 9 10 18 -2
~<rol 1 14 14 -6
~<roo 3 -2 6 -2 10 -2 11 -3 14 7 15 -2 16 3 17 -2 18 4
~<run 6 5 14 -2 16 -2 17 5 18 -2
~<saf 18 3
~<sam 7 -2 9 2 13 3
~<say 3 14 11 -3 18 -6
~<sch 2 -2 3 -2 5 -2 8 4 9 -2 11 -4 14 9 17 3 18 2
~<scr 5 3 6 11 12 5 14 -2 16 -6 18 -3
~<see 1 3 9 -3 10 -2 11 -2 14 -4 15 -2 16 -3 17 -2 18 22
~<seh 1 3 12 3 16 -2
~<sei 12 5 18 -3
~<ser 11 3 12 2 18 2
~<she 4 12 9 -2 10 -2 11 -2 14 -3 15 19 16 -2 17 -3 18 -9
~<sho 2 4 5 -2 7 -9 9 9 10 -2 12 3 14 -3 15 -3 16 -3 17 9 18 4
~<shu 5 3 14 4 17 9 18 -5
~<sic 0 4 1 -2 6 7 9 3 11 2 14 -2 15 -2 16 -2 18 -6
~<sid 5 2 7 -8 9 10
~<sie 0 3 1 9 4 4 16 -4 17 -3 18 -4
~<sin 9 6 14 -2 18 6
~<sit 5 2 12 -2
~<six 3 -2 5 -7 12 2 17 3 18 9
~<sla 6 17 10 -2 14 -3 15 -4 16 -2 17 7 18 -4
~<sli 4 10 9 -5 11 2 14 -2
~<slo 12 4
~<sma 6 -2 8 3 9 2 11 -4 14 7
~<sme 0 2 11 2 13 2 16 5 18 -3
~<smo 1 2 12 -2 13 -2 14 -2 15 13 16 7 17 -3 18 -4
~<so> 8 -4 11 8 17 5 18 -3
~<soa 7 2
~<soc 10 10 18 -2
~<som 0 2 2 -7 3 6 4 -2 5 -3 6 -2 7 -2 9 -3 10 -2 12 -6 13 -3 14 -5 15 7 16 10 17 -5 18 16
~<son 17 7 18 -2
~<sor 9 3 11 -2
~<spa 4 -7 16 -2 18 19
~<spi 5 -8 12 -6 13 2 16 20
~<spr 6 -2 7 -5 9 9 13 4 18 -2
~<spu 7 2 9 6 13 2 14 -2 18 -2
~<squ 14 11 15 -2 18 -2
~<sta 2 -2 3 5 4 -4 6 6 9 -3 10 4 11 -2 14 -3 15 -2 16 3
~<ste 1 2 7 4 9 -2 10 2 12 2 14 2 18 -2
~<sti 1 -2 7 -2 14 -3 15 2 16 8 18 5
~<sto 1 7 2 -2 5 -3 9 -2 10 14 12 2 13 7 14 -5 16 -6 18 -8
~<str 1 -2 4 6 7 -3 8 12 11 -2 14 -4 15 2 16 3 17 -2 18 -5
~<stu 4 7 15 -2 17 4 18 -2
~<sup 7 -3 18 11
~<swe 4 14 18 -4
~<tag 0 6 1 -3 7 -2 9 2 10 5 18 -3
~<tak 9 5 10 -5 13 3 14 12 18 -7
~<tap 2 8 7 -3 9 12 11 -2 13 -5 18 -3
~<ten 7 -2 9 2
~<ter 3 -2 18 11
~<tes 14 -2 15 6 18 6
~<tha 1 -2 4 -6 7 -2 14 -3 15 -3 18 25
~<the 4 -2 14 4 15 -2 18 -3
~<thi 1 2 4 6 5 3 7 -2 9 6 11 -3 12 -2 14 -2 18 -3
~<thr 3 4 4 9 7 5 9 -2 11 -3 14 -3 15 -2 16 3 17 -3
~<tie 7 10 9 -3
~<til 6 -8 14 16
~<tim 9 2 11 -2 18 4
~<to> 3 3 4 5 5 -2 10 -2 11 -2 15 -4 17 -3 18 11
~<tod 5 19 14 -2 15 -2 17 -3 18 -5
~<toi 7 2 9 12 14 -2 18 -2
~<too 11 4
~<top 1 3 6 -4 14 3
~<tow 7 2
~<tra 9 2 10 14 12 2 14 -2 15 -7 18 -3
~<tre 1 7 6 2 9 -2 10 -4 14 7 17 -2 18 -3
~<tri 0 7 3 10 10 9 13 -5 14 -2 15 -2 18 -6
~<tro 1 2 7 -3 9 2 11 3 13 3
~<tur 3 4 5 2 6 -2 7 5 9 -4 12 -2 13 -2 14 2 16 -2 17 2 18 -3
~<two 3 12 5 2 6 -3 11 -2 16 -2 17 -2 18 -2
~<ube 6 6 9 -2 16 2
~<uhr 16 -4 18 8
~<um> 3 2 5 2 6 -2 9 -2 11 -3 17 -3 18 12
~<umg 1 2 14 6 18 -2
~<und 3 2 5 -2 6 7 7 5 9 -2 10 -2 14 -4 18 -3
~<unl 14 -2 15 21 18 -7
~<unr 13 4 14 -3 18 9
~<uns 5 2 6 2 7 12 12 -2 14 -3 18 -5
~<unt 2 -3 6 -2 8 9 10 2 11 -2 14 -3 15 -3 16 -2 17 5 18 6
~<up> 1 8 4 2 5 -3 6 2 7 5 9 -5 10 -2 11 -2 12 3 13 5 14 -4 15 -2 16 -6 17 -2
~<ups 2 -3 3 2 7 2 17 9 18 -2
~<urg 18 10
~<us> 3 12 4 -4 14 -3 15 -3 16 -2 17 10
~<val 7 5
~<ver 1 -3 10 5 11 -2 13 5 14 -3 15 4 16 3 17 -4 18 3
~<vie 18 2
~<vol 7 -5 16 8 17 10 18 -3
~<vom 1 -6 6 8 7 -2 10 9 14 -3 16 -2 18 3
~<von 6 2 14 -2 17 4 18 -2
~<vor 1 10 3 -2 6 11 10 3 14 -6 16 -3 17 -2
~<wac 6 -2 9 16 10 -2 14 5 15 -2 18 -4
~<wak 17 11 18 -5
~<wal 6 -2 8 6 9 -2 10 -2 11 -2 14 6 15 -2 16 7 17 -2 18 -5
~<wan 3 -3 5 -2 6 6 7 9 9 -2 10 -2 16 -3
~<war 8 -2 9 -3 11 15 12 -2 13 4 14 5 15 -3 16 -2 17 -2 18 2
~<was 4 2 7 2 9 9 10 -3 13 3 14 -2 16 -2 17 -2 18 -2
~<wat 0 2 6 -2 7 5 9 11 10 -2 11 7 14 -3 15 -2 16 -2 17 2 18 -6
~<way 6 18 10 -2 14 -2 16 -3 18 -2
~<we> 7 2 11 4 14 -3 18 6
~<wee 9 4 11 -2 17 6 18 -2
~<weg 10 -2 11 -2 14 -2 17 6 18 9
~<wen 2 12 13 -4 18 -2
~<wer 1 -6 2 -2 6 -2 7 -2 8 -2 9 3 12 -2 13 -2 14 10 16 -3 17 11 18 4
~<wet 7 -2 9 -2 10 -2 11 -2 14 25 15 -2 18 -7
~<whe 2 6 4 -3 5 -2 9 2 10 8 11 -4 12 5 13 -7 15 6 16 -2 17 -3
~<who 7 -8 9 6 11 -2 14 -2 16 -2 18 15
~<wie 0 5 1 -4 8 -2 9 -2 10 -2 14 -7 15 -2 16 19 17 -2 18 3
~<wif 1 -2 4 13 17 -2 18 -4
~<wil 2 -2 3 12 9 5 10 -2 11 -2 12 3 14 -3 15 -2 16 -2 17 -2 18 2
~<win 1 10 6 4 15 -2 18 -2
~<wir 6 -2 7 3 9 -2 10 2 11 -3 14 -3 15 -3 16 -3 18 9
~<wit 2 -2 5 -2 7 4 9 -3 12 3 17 6
~<woc 9 2 12 3 18 -2
~<woh 0 5 1 2 5 2 7 -2 8 6 9 -2 11 12 14 -6 15 -2 16 -2 18 -10
~<won 8 -2 11 2 13 5 14 10 16 -3 18 -3
~<wor 5 -6 6 -3 7 -3 9 4 10 4 14 -3 15 -2 16 -2 17 -2 18 17
~<wur 3 3 8 5 14 -2 15 -3 16 10 18 -4
~<yar 2 23 3 -2 7 4 9 -3 10 -9 11 -2 14 -4 15 -2 16 -2 17 10 18 -7
~<yea 7 -5 14 3 18 7
~<yel 0 16 7 -2 9 -3 18 -2
~<you 1 -2 2 2 3 -3 8 3 14 -3 15 -2 16 -2 18 15
~<zah 1 -9 18 10
~<zei 11 7 13 3 18 -2
~<zie 6 5 13 2 14 -3 16 2 18 -2
~<zu> 10 8 14 2 15 -2
~<zus 4 18 9 -3 10 -2 14 -5 15 -2 18 5
~<zwe 5 6 10 2 18 -2
~<ава 9 15 11 -2 16 -2 18 -2
~<але 7 -3 9 2 11 5 18 -2
~<баб 12 4 16 -2
~<бал 4 10 6 -6 14 2 16 4 18 -2
~<бат 1 -3 11 9 15 4 17 -3
~<бач 9 5
~<без 8 4 9 8 14 -3
~<бет 16 4
~<бои 11 3
~<буд 10 4 11 -4 14 -3 15 -2 18 14
~<бє> 7 11 9 -9 13 2 18 -2
~<біл 0 3 6 -2 8 -2 9 -2 10 6 11 -2 12 -5 14 5 18 3
~<ван 7 -6 9 8 12 6 14 4 18 -3
~<вел 14 -2 15 15 18 -4
~<вес 11 -2 17 13 18 -3
~<веч 10 4
~<вже 5 3 7 4 9 -5 11 11 14 -4 15 -2 18 3
~<виб 5 3 8 3 9 -2 10 13 13 -2 14 -2 18 -5
~<вид 9 -2 14 -2 16 12 18 -2
~<вии 5 4
~<вик 1 2 12 8 14 -2 18 3
~<вим 7 -4 9 2 10 8 12 7 14 -2 15 -2 16 -2
~<вип 1 -2 4 23 5 6 6 -5 9 3 10 -2 14 -8 15 -2 16 -3 18 -3
~<вис 5 6 7 -2 9 3 18 -2
~<вит 5 9 12 -5 13 8 18 -3
~<вкл 14 12 18 -4
~<вми 10 4 11 2 13 2
~<вно 1 -2 10 3 17 8 18 -2
~<вог 1 4 13 -3 14 -3 15 18 18 -7
~<вод 7 2 9 22 10 -2 11 2 14 -3 15 -2 16 -3 17 -2 18 -5
~<вон 3 5 4 4 17 -4
~<впа 6 3
~<все 5 -5 9 6 12 4 14 -2 15 -2 18 8
~<вст 7 27 9 -2 10 -2 11 -2 14 -6 16 -2 18 -4
~<всь 9 5 11 -2
~<вхо 6 2 10 3 15 2
~<вхі 14 8
~<від 0 8 1 -2 2 8 4 -3 6 -2 7 4 10 -2 11 -6 12 -2 13 -3 14 4 16 -2 17 -2 18 4
~<вік 1 14 4 7 9 -2 10 -2 15 -2 16 -2 18 -4
~<він 4 19 5 9 9 -2 10 -2 12 -8 14 -2 15 -2 16 -2 18 -5
~<газ 0 10 9 -2 11 -4 14 -2 18 9
~<гар 9 3 11 14 14 -2 16 -2 18 -3
~<гов 5 -2 9 6 12 6 18 -3
~<год 5 26 12 -11 18 -4
~<гол 0 2 6 11 11 -2 14 -3
~<гор 2 -2 3 -8 5 5 9 4 10 4 13 4 14 -3 16 -2 17 -3 18 8
~<грі 11 2 13 3
~<гуд 9 19 10 -2 11 -2 12 2 13 2 14 -3 15 -2 18 -5
~<дат 1 -4 9 3 10 2 11 -2 15 4
~<дах 6 15 7 8 9 -2 14 -7 16 -2 18 -2
~<две 1 -2 5 2 6 -2 7 -2 8 5 9 -2 10 -3 11 -2 14 3 15 10 16 -2 17 3 18 -3
~<дво 1 -4 2 -2 3 3 6 -2 7 3 9 -4 11 -3 12 -3 13 -2 14 15 15 9 16 9 17 -3 18 -13
~<ден 1 -2 2 2 14 -2 17 12 18 -4
~<дер 18 7
~<дим 1 3 15 3 16 2
~<дис 9 9 11 -2 12 6 18 -3
~<дит 0 5 1 -2 2 2 3 2 4 4 14 -3 17 -2 18 -2
~<дих 0 4 1 10 4 3 16 -5 18 -2
~<дня 17 2
~<до> 17 4
~<доб 2 2
~<дов 12 4 14 -2 18 2
~<дом 9 7 14 -2 15 7 18 -3
~<доп 3 2 4 3 5 2 9 3 12 -2 17 -2 18 4
~<дор 6 -2 9 -3 10 -4 11 -2 12 -2 13 -2 14 20 15 -5 16 20 17 -2 18 -10
~<дощ 7 23 9 -3 14 -5 16 -2 18 -3
~<дру 3 5 12 2 17 -4
~<дуж 14 -4 17 5
~<душ 9 25 10 -2 14 -5 15 -2 18 -6
~<дяк 14 -4 15 -2 18 19
~<діт 9 3 10 2
~<еле 2 2 10 11 18 -6
~<жін 4 2
~<за> 3 2 5 7 9 -2 14 -3 17 -2 18 6
~<зав 6 16 7 -2 9 -3 10 7 11 -2 14 -7 15 -2 16 -4 17 -2 18 7
~<заг 1 3 13 -3 15 7 18 -2
~<заи 8 2 9 -2 14 -2 15 -2 18 15
~<зак 7 3 8 -2 9 2 14 3 18 2
~<зал 2 2 6 10 10 -2 14 -5 16 2 18 -2
~<зам 2 4 8 13 9 -2 10 4 14 -8 15 5 16 -3 17 -2 18 -6
~<зап 2 -2 5 -2 10 5 11 3 12 7 14 -4 16 8 17 -2 18 -6
~<зас 5 5 7 -4 9 13 14 -2 18 -4
~<зат 14 6
~<зах 5 9 10 3 14 -3 15 -2 18 -2
~<зач 8 -6 12 2 14 7 18 6
~<заі 5 -2 9 -2 14 12 15 5 18 -3
~<зве 7 2 9 -3 10 -2 11 -2 14 -4 15 -2 16 -2 17 24 18 -3
~<зла 12 2 13 3 14 8 16 -3 18 -4
~<зли 9 2 13 6 16 -3
~<змі 5 -2 9 3 14 -7 15 24 16 -2 17 -2 18 -6
~<зро 9 -3 10 -2 11 -2 14 -4 15 -3 16 -2 17 -2 18 28
~<зуп 4 2
~<зі> 2 2 3 4 7 13 9 3 10 -2 14 -4 18 -5
~<зір 6 3 7 6 8 2 9 -6 14 -2
~<иде 1 3
~<каб 2 10 5 18 9 -2 10 5 11 -2 12 -7 14 -3 15 -2 16 -4 18 -5
~<ква 0 10 8 9 9 -3 10 -2 11 -5 18 -3
~<кви 18 4
~<клю 14 -2 15 15 18 -4
~<кол 0 5 4 -4 5 -2 7 -5 9 7 10 5 13 -2 14 -4 15 -3 16 -3 17 -2 18 12
~<кон 1 -7 2 -2 13 9 14 -2 15 -2 16 7 18 6
~<кор 2 6 7 3 9 -4 10 8 18 -4
~<кот 0 15 9 -2 10 -2 11 9 14 -2 15 -2 16 -2 18 -5
~<кра 9 7 14 6 18 -5
~<кри 3 3 5 4 9 -2 12 -2 15 -2 17 11 18 -3
~<кро 4 5 18 -2
~<кух 6 -2 9 2 14 3
~<кім 7 11 9 -2 14 -3
~<лам 5 -2 10 21 12 -3 14 -2 16 -2 18 -4
~<лас 18 9
~<лед 1 -7 6 11 13 7 14 -3
~<леж 2 12 10 -2 18 -2
~<лет 14 11 18 -4
~<лис 6 12 14 -4 16 3 18 -3
~<ллє 7 -3 9 4
~<люд 3 4 6 5 9 4 10 -2 12 7 14 -3 16 -2 17 -2 18 -3
~<ліф 5 17 9 -3 11 -2 12 18 13 -2 14 -4 15 -3 16 -4 17 -3 18 -6
~<ліч 2 2
~<маб 14 -2 16 9
~<маи 14 -2 16 -3 18 10
~<мал 9 10 11 -2 18 -2
~<мам 12 2
~<маш 1 2 2 16 9 -5 10 -2 14 -2 15 -2 17 5 18 -3
~<мен 3 3 5 8 14 -3
~<мер 5 -2 7 -4 9 3 11 13 12 5 14 -2 16 -2 18 -4
~<ми> 0 5 4 -5 5 13 9 -2 10 -2 11 -2 12 -4 14 -3 15 -2 18 9
~<мии 7 6 9 -6
~<мож 5 4 6 11 9 2 11 -2 14 -6 15 -2 16 -4
~<між 5 11 8 -4 14 5 18 -3
~<на> 1 4 2 2 5 -4 6 5 7 -2 10 -2 11 -3 12 5 13 -2 14 7 15 4 16 3 17 -2 18 -10
~<над 6 6 9 6 14 -2 18 -2
~<нам 0 14 7 -4 8 3 9 3 11 -7 13 3 14 -2 18 -2
~<нап 10 21 11 -2 14 -3 15 -2 18 -8
~<нас 5 6 7 4 9 8 10 -2 12 -3 18 -3
~<не> 0 -2 1 -2 2 -3 3 -2 4 4 7 4 12 5 13 5 14 -3 17 -3 18 -2
~<нед 12 6 14 -2 16 7 18 -2
~<нем 6 -2 7 -7 9 14 10 6 11 9 13 -2 14 -4 15 -3 16 -2 17 -2
~<ніх 11 -2 14 -2 16 3 18 10
~<ніч 1 10 8 3 9 -2 10 -2 11 -2 14 -4 15 -2 16 -6 18 14
~<обл 14 14 18 -4
~<обі 14 2
~<ого 7 -2 9 4
~<опа 9 -2 11 14 18 -3
~<пад 9 2
~<пал 1 2
~<пар 7 2 9 -3 10 -2 14 2 15 -3 18 15
~<пах 1 2
~<пер 2 6 4 -2 5 -3 7 4 9 -6 10 2 11 -2 12 2 14 5 15 -3 16 3 17 -2 18 2
~<пла 1 -16 7 3 14 9 18 14
~<пли 1 2 6 -2 9 -2 13 3 14 9 18 -2
~<по> 7 2
~<поб 3 -3 17 -6 18 13
~<пов 1 8 5 4 6 4 11 -2 12 8 14 -3 15 2 16 -6 17 -2 18 -6
~<пог 0 13 3 9 7 -3 9 5 11 -7 13 5 14 -2 15 -2 17 -3 18 -6
~<под 9 -3 10 2 11 -2 14 9 15 -2 16 10 18 -6
~<пож 1 -5 7 -2 9 -2 10 -2 12 -2 14 16 15 -2 16 -2 18 10
~<пок 9 -2 11 3 14 -2 15 -2 16 10 18 3
~<пол 12 4 16 -2
~<пор 4 2 7 -4 9 4 12 3 18 -2
~<пос 6 -2 7 -4 9 2 11 -2 14 -5 15 -2 16 19 18 3
~<пот 4 3 14 -2 18 10
~<поф 8 -2 14 20 15 -2 18 -4
~<пош 14 2 15 4
~<пра 2 13 9 -4 12 2 13 2 14 -2 16 -2 18 -4
~<при 1 -13 5 -2 6 6 8 -2 9 -2 10 -2 11 -2 12 8 14 -5 15 -3 16 7 17 -2 18 17
~<про 2 -2 4 7 5 -2 7 3 9 4 10 3 11 -4 12 3 13 -2 14 -2 15 4 16 2 17 -2 18 -5
~<пят 5 5 12 3 18 -3
~<пів 5 6 18 -2
~<під 5 -2 7 8 8 2 9 -6 14 8 15 -2 16 2 18 -4
~<піс 7 -8 9 6 14 -2 16 2 18 12
~<піш 1 5 12 3 13 -3
~<рак 7 6 9 5 18 -3
~<ран 3 -4 9 -2 14 -2 17 18 18 -3
~<рем 6 -2 7 -8 9 4 14 9 15 -2 17 9 18 -5
~<роб 4 2 14 2
~<роз 1 -2 2 2 5 -3 6 -2 8 -2 9 -3 10 3 11 -2 12 4 14 -2 15 -2 16 15 18 -3
~<сам 3 -4 17 7 18 -2
~<сві 1 -2 5 2 10 13 16 -2 18 -3
~<сил 1 2 4 2
~<скл 6 8 8 -2 14 -3 16 5
~<скр 14 12 15 3 17 -4 18 -2
~<сме 12 -2 16 6
~<смі 1 10 9 -2 14 -2 15 -2 16 12 18 -5
~<соб 5 2 9 -2 10 -2 11 -2 12 -2 14 -2 15 -2 17 15 18 2
~<спа 2 2
~<спр 7 14 14 -3 18 -2
~<сте 7 8 9 -3 10 -2 11 -2 14 21 15 -3 17 -2 18 -9
~<сто 5 5 7 -5 8 2 9 7 11 2 12 -2
~<стр 2 4 9 2 10 3 16 -2
~<сті 6 10 9 -3 10 -3 11 -2 13 -2 14 9 15 -3 16 10 18 -8
~<сус 1 13 3 5 5 -2 9 -2 14 -3 17 6 18 -7
~<схо 7 -5 9 6 15 -2 16 12 17 -2 18 -4
~<сьо 12 4
~<тем 12 3
~<теп 11 2
~<тер 9 2 11 3 18 6
~<теч 7 4 9 2 13 3
~<тиж 9 2 11 11 14 -2 18 -4
~<тор 14 2
~<тра 9 4 14 -2 16 10 18 -4
~<тре 9 2 10 6 11 -2 14 10 15 -2 18 -5
~<три 6 6 8 6 16 -2 18 -2
~<тро 6 2 14 2 15 5 18 -2
~<тру 0 3 7 2 9 15 14 -2 15 -2 18 -4
~<трі 1 -2 6 3 9 18 10 -2 11 -2 13 -2 14 3 15 -2 16 -2 18 -6
~<тяг 1 -2 13 8 16 2 18 -2
~<уже 5 19 9 5 12 -10 16 -2 18 -3
~<уні 7 4 9 9 18 -3
~<усе 7 2
~<ход 5 -2 6 6 9 -2 12 12 14 -2 16 -3 18 -3
~<хол 9 7 13 6 18 -2
~<хоч 18 10
~<хто 3 -10 5 2 12 4 16 -3 17 -3 18 14
~<це> 7 -8 9 6 18 5
~<цег 14 -2 16 4
~<чер 9 3
~<чи> 18 10
~<чол 3 2 4 2
~<шви 4 3 14 -2 18 10
~<шип 0 5
~<шла 7 4 9 -3
~<шма 16 3
~<шос 5 4 9 -2 14 -3 15 -2 16 -2 18 14
~<шту 6 2
~<шум 11 8 17 -2
~<що> 7 -5 9 15 11 -2
~<щос 1 13 9 -2 10 -2 14 -3 15 -2 16 11 18 -5
~<іде 5 2 12 4
~<із> 5 8 7 -7 9 5 12 -3 14 -2 16 6 18 -3
~<іск 13 2
~abe> 9 -2 10 -2 11 -2 14 -3 15 20 16 -2 17 -2 18 3
~abel 2 3 10 11 18 -4
~aben 1 2 3 -3 17 5 18 -2
~aber 12 3
~abfl 9 8 16 -2
~abge 6 -2 7 2 9 -2 14 5 15 14 18 -6
~able 2 -5 4 2 10 7
~abov 6 -2 7 2 16 3 17 7 18 -2
~abre 18 4
~aby> 2 -3 11 2 17 6 18 -2
~ace> 4 -7 15 -2 16 -2 18 20
~ach> 1 3 2 -2 5 10 6 9 10 -2 13 2 14 -2 15 -2 16 -4 18 -8
~achb 0 4 3 -2 16 2 17 9 18 -4
~ache 6 -3 7 16 11 -2 17 2 18 -5
~achi 2 9 9 -3 13 3 16 -2 18 -2
~acht 0 -2 2 -2 3 -2 5 -2 7 -2 9 -2 14 -4 15 -2 17 25 18 -7
~ack> 1 15 4 -6 5 3 7 -2 9 2 10 12 11 -3 12 -2 13 -2 15 -4 16 -3 17 -4 18 -2
~acke 5 -7 9 16 10 -2 12 5 14 2 15 -3 16 -2 17 -2 18 -5
~ackl 1 4
~acro 2 -4 10 5
~adac 0 2 17 2
~ade> 6 2 15 -2 18 5
~aden 1 -6 14 2 18 7
~adia 0 -2 7 3 9 -2 11 18 14 -2 16 -6 18 -3
~adin 7 4
~ady> 5 5 12 -3
~afte 7 -2 14 2 18 10
~agai 1 -3 2 -3 5 -3 7 -2 9 -2 12 5 14 3 15 -3 16 -3 17 -2 18 16
~age> 6 4 7 3 9 -4 10 5 11 -3 14 -5 16 4 18 2
~agen 5 4 7 -2 8 4 10 -2 12 2 14 4 18 -4
~agt> 3 -4 17 8
~ahle 10 3 18 4
~ahlt 1 -9 18 12
~ahn> 7 3 9 -2
~ahr> 1 -7 6 4 14 7 18 3
~ahrr 1 2 10 -2 14 6 15 5 18 -2
~ahrs 12 11 16 -2 18 -2
~aid> 3 -4 14 -2 18 15
~ail> 4 -2 14 19 18 -3
~aili 7 9 9 -2 18 -2
~ain> 2 -2 5 -2 6 -2 9 3 11 -3 12 3 14 12 15 -4 16 -5 17 -3 18 5
~ains 7 -2 9 -4 11 -4 14 5 16 8 18 2
~aint 4 2 14 7 16 -2
~air> 0 9 6 6 9 -2 13 -4 16 -2 18 -2
~airs 1 6 2 -2 3 8 4 -5 6 5 7 4 9 -3 11 -2 14 -3 16 -2 17 3 18 -5
~airw 1 -8 16 9
~ake> 11 -2 15 11 17 -2 18 -2
~aked 7 2
~akes 0 6 5 -2 6 -2 9 2 10 -5 11 -2 12 11 14 7 15 -2 16 -2 17 6 18 -10
~akin 3 9 5 -4 6 6 7 -2 9 2 10 -2 11 4 12 3 14 -3 17 -2 18 -4
~aks> 9 -2 11 -3 13 4 14 13 15 -2 18 -2
~alar 1 4 5 2 9 -2 10 -3 11 -2 14 -3 15 9 16 -2 17 9 18 -6
~alco 1 -2 5 9 11 -2 14 -2 16 9 18 -3
~alf> 5 2 10 3
~alk> 8 11 18 -3
~alko 7 -2 14 10 18 -2
~all> 1 -2 2 -2 6 -2 10 4 11 -4 14 2 16 3 17 2 18 6
~alle 5 2 6 -3 7 -4 9 4 12 4 14 2 15 -2 16 -2 18 2
~alli 14 -2 18 7
~alls 6 -4 16 5
~allt 16 4
~allw 7 2 16 2
~almt 1 4 13 -2 16 -2
~alt> 5 -2 9 -2 10 -2 11 15 12 2 14 5 15 -2 18 -10
~alte 2 2 10 9
~alve 7 5
~ame> 4 -2 6 -2 7 5 9 -2 10 -2 12 -2 14 11 16 -2 17 -2
~ames 1 3 9 3 11 -2
~amin 5 7 12 -4 16 -2
~amme 4 14 9 -3 10 -2 11 -2 13 3 14 -6 15 -2 16 -2 17 5
~amp> 2 5 10 7 18 -2
~ampe 2 3 10 9 12 -6
~ance 2 -2 4 -3 6 11 8 -7 9 -2 11 -2 14 7 15 -3 16 5 17 -2 18 2
~anch 10 4
~and> 0 2 3 3 4 3 5 3 7 2 9 -2 10 -2 11 -3 15 -2 16 -4 17 3
~ande 14 14 15 -2 18 -3
~andi 10 3
~andl 1 2 5 5
~anel 6 5 14 -3
~anfa 2 10 12 2 13 -4
~ang> 2 -3 6 2 8 -2 14 -2 15 5 17 10 18 -4
~ange 1 2 3 2 5 3 6 -2 14 -2 15 6 17 -2
~angi 2 3 5 2
~angs 2 -4 10 4 12 2 14 -2 17 10 18 -4
~angt 5 -3 6 7 7 -2 12 6 14 -3 16 -2
~ank> 9 -3 10 -2 11 -2 13 8 14 -4 15 -2 16 -3 17 -2 18 15
~anke 14 -5 15 -2 17 -2 18 19
~anks 1 -2 15 -2 18 10
~ann> 8 6 10 -2 12 2 14 -6 15 2 16 -2 17 4 18 4
~anne 9 3
~annt 10 4
~answ 5 3 12 -3
~ant> 0 -2 1 6 5 11 6 -2 7 4 9 -6 10 -3 11 -2 13 -2 14 -5 15 8 16 -4 18 -2
~any> 5 -2 8 2 10 -2 11 -2 14 -4 15 -2 16 -2 18 20
~anz> 1 2
~anze 0 -2 5 -6 7 -2 9 3 11 2 12 6
~appe 10 -3 11 -4 12 -2 14 -4 15 21 16 -2 17 -2 18 3
~apse 6 2 14 7 18 -3
~aput 9 -2 15 -3 16 -2 18 13
~arag 6 5 7 3 9 -3 10 6 11 -4 14 2 15 -2 16 5 18 -4
~arbe 1 -2 4 2 6 -2 14 3 16 3 18 -2
~ard> 2 17 3 4 6 -2 7 3 9 -3 10 -7 11 -2 12 -2 14 3 15 -3 16 -4 17 10 18 -10
~arde 9 -2 10 -2 14 7 15 -2 18 8
~ards 14 5
~are> 0 -2 1 7 3 3 7 13 8 -2 11 -3 12 -3 14 -9 15 -3 17 4
~aret 16 4
~arin 0 6 3 -3 9 -2 10 -2 11 -2 14 -2 15 22 16 -2 17 3 18 -10
~ark> 7 2 9 -5 10 25 11 -4 15 4 16 -2 17 -3 18 -8
~arke 7 -2 10 -2 14 5 15 -2 16 -2 18 11
~arks 0 2
~arm> 1 3 2 4 9 -8 10 -4 11 5 14 -3 15 6 16 -3 17 11 18 -7
~arme 3 2 11 12 18 -4
~arn> 17 5
~arou 15 9 18 -2
~arpe 3 -2 16 2 17 3
~ars> 4 -7 7 -4 18 16
~art> 4 -3 9 -2 13 3 17 6 18 3
~arte 5 5 11 3 12 -4
~arz> 1 4 2 -2 9 -2 10 -2 11 -2 14 22 15 -2 16 -2 18 -7
~asch 13 10 14 -2 17 -2 18 -2
~ase> 2 -2 4 -4 7 -4 8 -3 9 4 11 -2 12 -2 14 -2 18 19
~asem 1 2 12 5
~ashe 1 -3 8 3 13 12 14 -2 18 -3
~ashi 2 9 9 -3 16 -2 18 -2
~asin 7 2 9 3
~ass> 6 -2 8 2 14 -2 16 9 18 -2
~assa 6 2
~asse 2 3 7 4 9 10 10 -2 11 6 15 -2 16 -3 18 -7
~asst 11 7 18 -2
~ast> 2 -4 4 -2 5 -4 7 -4 12 2 15 6 17 -3 18 16
~aste 1 -2 2 2 9 14 10 -2 11 -2 15 3 16 -2 18 -5
~asti 1 2
~asza 18 5
~atch 5 -3 7 -6 12 9 16 -5 17 9
~ate> 6 -2 11 -3 14 -6 15 14 17 9 18 -7
~aten 3 7
~ater 0 2 6 -2 7 7 9 10 10 -2 11 7 14 -3 15 -2 16 -2 17 -2 18 -5
~ath> 4 7 9 6 10 -2 14 -2 16 3 18 -4
~athe 1 8 4 4 18 -2
~athr 3 10 6 -2 10 4 11 -2 14 3 18 -4
~atin 2 -2 9 -2 11 19 14 -3 16 -2 18 -4
~ator 0 -2 7 2 9 -3 10 -2 11 14 12 6 14 -3 15 -2 16 -6 18 3
~ats> 9 -2 11 8 14 -2 17 13 18 -6
~atta 4 -3 14 7 18 3
~atte 6 6 7 -2 9 13 10 -2 11 -2 14 -6 15 5 17 -2 18 -4
~atz> 18 3
~aub> 9 -2 14 -2 16 3 18 14
~auch 1 2 5 -2 7 5 9 -2 11 5 12 -2 14 -3 15 7 17 -2 18 -4
~auf> 1 2 5 3 11 -2 16 14 18 -4
~aufe 14 -3 15 13 18 -5
~aufg 5 -2 8 2 12 5 16 -2
~auft 9 2 16 2 18 -2
~aufz 10 2 12 13 14 -2 18 -4
~augh 1 6 18 -3
~ault 9 3
~aum> 1 4 10 6 12 -6 14 8 16 -3 18 -3
~aund 13 6
~aus> 0 5 1 5 5 4 6 2 8 4 11 -2 12 -3 14 -5 16 -2 17 -2 18 -2
~ausc 7 -2 9 10 10 3 14 -3 15 4 18 -3
~ause 16 -4 18 8
~ausf 7 -2 10 4
~ausg 8 3 9 -2 14 -3 15 18 16 -2 18 -7
~aust 6 -2 8 4 10 -2 14 9 17 -2 18 5
~ave> 3 -2 6 7 9 -2 10 -2 14 -4 15 -2 16 -2 18 10
~avin 1 3 3 2 15 -2
~away 14 -2 18 14
~ays> 3 10 7 -9 9 8 10 4 11 -3 14 -3 16 -2
~baby 2 -3 11 2 17 6 18 -2
~back 5 7 9 6 10 -2 11 -3 13 3 14 -3 15 -2 16 -2 18 2
~bad> 14 3 16 2
~bade 9 2
~balc 1 -2 5 9 11 -2 14 -2 16 9 18 -3
~balk 7 -2 14 10 18 -2
~band 3 -10 18 11
~bang 2 -4 11 2 17 17 18 -5
~bar> 1 -3 16 3 17 4
~bari 0 7 3 -3 17 4 18 -2
~barn 17 5
~base 9 2 12 4
~basi 7 2 9 3
~bath 3 8 4 6 6 -2 9 4 10 2 11 -2 15 -2 16 -2 17 -2 18 -6
~batt 9 17 14 -5 15 6 16 -2 17 -2 18 -4
~baum 14 9
~beck 7 -3 9 4
~bedr 1 -3 3 9 8 -3 15 2 16 2 18 -3
~been 5 7 7 -2 12 -5 14 -3 15 15 17 -3 18 -6
~behi 0 6 5 4 9 -2 13 -4 14 2 16 4 18 -6
~bei> 0 5 1 -2 6 -2 7 13 9 -3 10 -2 11 -2 14 -5 15 -2 16 -3 17 -2 18 12
~beim 2 3 12 3
~beko 2 2 18 7
~bel> 2 3 6 -2 9 -2 10 9 11 -2 14 -5 15 -2 16 -2 17 18 18 -8
~bell 10 13 14 -3 17 3 18 -4
~belo 7 -2 12 3
~ben> 0 4 1 2 11 -2 14 -2 16 2 18 -2
~bena 17 6
~benc 14 4 18 10
~bend 3 -3 17 6
~ber> 6 5 7 -3
~berf 18 2
~besc 1 -3 18 5
~bflu 9 8 16 -2
~bgef 6 -2 14 10
~big> 6 9
~bike 9 -2 10 -2 14 -3 15 26 16 -2 18 -7
~bill 4 -5 9 -2 18 8
~bin> 1 10 16 -7 18 6
~bins 7 -4 16 8 18 -2
~birn 10 10 18 -2
~bis> 17 2
~bit> 6 -2 9 -3 10 10 11 -4 14 2 16 -2 17 -2 18 10
~bitt 0 4 5 -2 6 -2 7 -2 10 2 11 8 12 -3 15 2 17 -2 18 2
~blac 1 20 4 -6 9 -2 10 17 11 -2 14 -3 15 -2 16 -2 17 -3 18 -7
~ble> 2 -5 10 6 18 9
~blee 11 9 18 -3
~blei 10 2 16 4
~blin 9 -2 10 5 14 2 15 5 16 -2 18 -2
~bloc 4 -7 15 7 18 5
~blow 0 14 1 -2 6 3 7 -2 9 -3 14 -3 16 2 18 -2
~boar 14 7
~bode 1 2
~body 12 -9 14 -2 15 -2 16 10 17 -2 18 10
~boil 0 3 7 3 9 -3 11 14 15 -2 16 -2 18 -4
~bour 1 -7 5 -3 7 -4 12 4 15 -6 16 4 17 10 18 7
~bove 6 -2 7 2 16 3 17 7 18 -2
~box> 2 2 14 4 15 2
~boxe 7 23 10 -2 14 -3 15 -2 16 -3 18 -3
~bran 1 -2 14 5 15 5
~brau 1 -4 4 3 7 8 10 -2 11 9 14 -2 15 2 16 -2
~brea 1 6 3 9 4 8 5 -5 10 -2 11 -2 12 4 14 -2 16 -2 17 -2 18 -6
~brec 18 4
~bren 1 5 9 -2 11 21 13 -2 14 -3 15 -2 16 -3 17 -2 18 -6
~bric 6 7 14 -2
~brie 14 2 15 6
~broc 4 13 6 6 7 -3 9 7 10 -3 11 -2 14 -8 16 -3 17 -2
~brok 1 -2 2 -2 4 4 5 5 6 -2 7 3 8 -7 9 -4 12 -2 13 -2 14 7 15 -4 16 5 17 -2 18 6
~brow 2 3 7 -2 9 2
~buck 7 3
~buil 0 12 1 -3 7 -6 8 2 9 2 11 -2 14 -2 17 4
~bulb 2 -2 10 6
~burn 1 2 10 3
~burs 7 7 11 -3
~but> 1 2 11 2 13 3
~butt 10 -4 12 7
~cabl 2 -6 10 7
~call 7 2 9 -2 10 -2 12 7 14 -2 15 -2 16 -2 18 10
~came 4 -2 6 -2 7 7 9 -3 10 -2 11 2 12 -2 14 13 16 -3 17 -2
~can> 3 -8 5 4 6 -2 8 9 9 -3 10 -2 12 -5 14 -4 16 -3 17 -2 18 21
~cant 1 6 5 11 6 -2 7 5 9 -6 10 -3 11 -2 14 -5 15 8 16 -4 17 -2 18 -4
~car> 3 -2 5 -3 7 2 9 -5 10 19 11 -3 12 -2 13 -2 14 -5 15 16 16 -3 17 8 18 -13
~carp 3 -2 16 2 17 3
~ced> 7 -2 13 9 14 4 18 -5
~ceil 2 2 7 3 9 -4 14 4
~cell 7 14 8 -2 10 -2 11 -2 16 3 17 -2 18 -4
~chal 2 3 10 11 18 -4
~chan 15 7 18 3
~chba 0 4 3 -2 9 12 14 -4 15 -2 17 8 18 -5
~chbe 9 2
~che> 1 -2 7 6 9 -3 14 -2 15 2 17 3
~chec 7 -2 9 2
~ched 5 -3 12 10 16 -5
~chei 1 -3 8 4 14 -2 18 5
~chen 2 -2 3 -2 4 8 7 7 9 3 10 -3 11 -3 12 -2 13 -2 15 -3 16 -3 17 -3 18 6
~cher 2 2 10 4 14 -3 15 12 16 -2 18 -4
~ches 0 2
~chge 6 5 10 3 14 -2
~chil 3 2 9 2 11 -2 15 5
~chim 14 3
~chin 2 8 9 -3 13 9 14 -2 16 -2 17 -2 18 -3
~chla 2 3 3 -3 6 -2 8 3 9 -2 17 10
~chle 0 2 13 4
~chli 8 4 9 -2 10 -2 11 -2 13 2 15 -3 17 -3 18 10
~chlo 8 6 14 -3 15 7 18 -2
~chlu 7 -2 8 14 10 -2 14 -3 15 8 18 -5
~chma 10 3 13 6 17 -2
~chme 11 -2 15 10 18 -3
~chne 14 -2 16 7 18 4
~chnu 18 6
~chon 7 3 9 -3 14 -2 18 12
~chos 0 8 5 -2 12 3 18 -4
~chra 7 -2 13 9 14 5 18 -3
~cht> 6 -2 9 2 11 7 13 3 14 -2 18 -3
~chte 3 2 9 -2 12 2 14 -2 15 -2 17 -2 18 12
~chti 12 2
~chts 3 -2 9 -2 11 -2 14 -4 15 -2 16 -2 17 27 18 -6
~chwa 1 5 2 -2 10 -2 11 -2 14 20 15 -2 16 -2 18 -7
~chwe 4 2 14 6 18 -2
~chwi 0 6
~ckdo 10 7
~cke> 6 6 16 2 18 -2
~cked 2 -4 5 7 9 3 10 -2 11 -2 14 -4 15 17 16 -2 18 -7
~ckel 6 -2 9 26 10 -2 11 -2 15 -3 16 -2 17 -2 18 -6
~cken 2 2 6 9 14 -3 18 -2
~cker 0 -2 5 -6 6 -9 11 5 12 11 14 10 18 -2
~cket 7 2 10 7 14 -2
~ckin 3 9 14 5 18 -3
~ckli 1 4
~ckne 1 2 13 5
~cks> 18 5
~ckt> 2 7 9 -2 10 -2 11 -2 12 2 13 -4 14 -4 15 -2 17 17 18 -5
~clea 4 2 14 -2 15 -2 18 4
~clos 8 -4 13 2 14 3 17 4
~cold 5 6 7 -2 9 3 11 7 18 -4
~coll 14 7 18 -3
~come 1 -2 5 -2 9 -2 11 3 12 5 14 -2 15 -2 17 -2 18 7
~comi 1 3 7 5 9 -3 13 -2 14 2
~cony 1 -2 5 9 11 -2 14 -2 16 9 18 -3
~cook 0 9 9 -2 16 7 17 -4 18 -3
~corr 1 2 14 -2 16 3 17 7 18 -2
~coul 9 -2 10 -3 11 -2 14 8 16 -2 17 -2 18 13
~cove 10 4
~crac 1 3 2 -2 6 2 9 3 14 6 16 -2 18 -2
~crea 5 6 6 8 12 -4 14 3 16 -2 17 -2 18 -2
~cros 2 -4 10 5
~ctio 10 11 12 2 18 -7
~ctor 15 6 18 -2
~ctri 10 5 14 -2 18 8
~cupb 14 3
~cut> 4 2 10 8 11 -2 14 -2 18 3
~dach 1 5 2 -2 6 15 14 -7 16 -2 18 -3
~dank 9 -2 14 -5 15 -2 16 -2 17 -2 18 21
~dark 10 6 18 -2
~das> 1 -2 4 -4 6 6 7 4 9 -3 12 -2 13 -2 14 5 15 2 16 -2 17 -2 18 3
~day> 0 -2 1 -3 2 -2 9 -4 10 2 11 -3 13 -2 14 -6 15 -3 17 6 18 23
~ddle 5 17 7 -2 10 -2 11 -4 14 -4 15 -2 16 10 17 -3 18 -5
~dead 10 2 15 4
~deck 6 8 9 7 10 6 14 -3 15 -2 17 -2 18 -6
~ded> 4 4 7 3 18 -3
~defe 10 6 14 -2 15 4
~deli 0 5
~dem> 1 4 5 -3 9 2 10 -2 12 2 14 3 16 -2 18 2
~den> 1 -3 2 3 5 -2 6 -2 10 -2 13 -3 14 11 16 -2 17 7
~der> 4 3 6 4 9 -4 10 -2 11 2 12 2 16 2 18 -6
~dert 13 5 18 -2
~det> 1 -3 9 -2 10 -2 11 25 13 3 14 -3 15 -2 16 -2 18 -7
~dete 15 6 18 -2
~dewa 7 -8 9 12
~dge> 9 -3 13 7
~dges 0 8 5 -2 12 3 18 -4
~diat 0 -2 7 3 9 -2 11 18 14 -2 16 -6 18 -3
~dich 9 4
~die> 3 -2 4 -2 7 3 11 4 13 -2 14 3 18 -3
~dig> 4 -2 18 2
~ding 3 6 6 8 12 2 14 -5 15 -2 16 -2 17 -4 18 -2
~dirt 11 -2 13 3 14 7 16 -3
~dish 13 8
~dizz 0 5 11 -2
~dle> 1 2 5 4 7 -2 11 -4 14 -2 16 10
~dlic 12 3 17 4 18 -3
~dly> 8 -4 17 6
~does 5 -3 9 2 11 -2 12 10 13 8 14 -2 15 3 16 -2 17 -2 18 -6
~dont 1 2 8 -4 17 5
~door 0 -2 1 3 4 -2 5 3 7 -2 8 4 9 -3 10 -3 11 -3 12 -2 14 11 15 2 16 -2 17 2 18 -7
~dor> 1 2 14 -2 16 3 17 7 18 -2
~dose 10 6 18 -2
~dow> 1 11 14 3 15 -2 18 -2
~down 2 17 5 -5 9 -3 10 -7 11 -2 12 8 14 8 15 -2 16 -3 17 -2 18 -7
~dows 11 3
~drai 7 -2 9 2 13 4 16 5 18 -2
~dreh 11 5 15 5 18 -3
~dren 9 2 11 -2 18 3
~dril 17 3 18 3
~drin 10 -2 11 12 14 -2 15 -2 18 3
~drip 9 10 18 -2
~droh 3 12 14 -2 15 -2
~droo 1 -3 8 -2 14 2 15 3 16 2 18 -2
~drop 7 -5 9 4 11 4 14 -2
~druc 7 8 9 -4
~dry> 13 6
~drye 1 2 13 4
~dump 7 2 16 2 18 -2
~durc 1 2 2 7 6 6 10 2 13 -4 14 -4 16 -2 18 -2
~dusc 9 5
~each 5 19 6 -2 8 2 14 -3 15 -2 16 -2 18 -5
~ead> 7 -8 9 8 15 4
~eada 0 2 17 2
~eadi 7 2
~eak> 7 2 9 19 10 -2 11 -2 13 -2 15 -2 16 -2 17 -2 18 -6
~eaki 3 9 5 -4 6 6 7 -2 9 2 10 -2 11 4 12 3 14 -3 17 -2 18 -4
~eaks 9 -2 11 -3 13 4 14 13 15 -2 18 -2
~eam> 9 2
~eami 5 7 12 -4 16 -2
~eane 4 2 16 3
~ear> 5 7 11 6 12 -6 14 2 15 -2
~earl 4 -9 6 6 14 -2 18 10
~ears 7 -4 14 -2 18 9
~ease 2 -2 4 -5 7 -4 8 -3 9 3 11 -2 12 -2 14 -2 18 20
~eat> 9 4 11 -2 13 5
~eate 0 2 3 7 11 -2
~eath 1 7 4 9 7 -2 18 -4
~eati 2 -2 9 -2 11 20 14 -3 16 -2 18 -4
~eave 16 4
~eben 16 3 17 5
~ebli 9 2
~ebod 11 2 12 -11 15 -2 16 13 17 -2 18 6
~ebra 10 4
~ebro 4 15 6 2 9 8 10 -3 11 -2 14 -8 16 -3 17 -2 18 2
~echn 18 6
~echt 0 4 1 -2 2 2 9 3
~eck> 7 -2 14 3 18 2
~eckd 10 7
~ecke 6 8 7 -2 9 8 10 -2 14 -3 18 -3
~eckt 12 3
~ecti 10 12 12 2 18 -8
~ecto 15 6 18 -2
~ectr 10 5 14 -2 18 8
~eder 8 14 9 -2 10 -2 11 2 14 -4 15 -3 16 -2 17 -2 18 4
~edin 11 5 18 -2
~edro 1 -3 3 9 8 -3 15 2 16 2 18 -3
~eds> 2 -4 6 -2 9 3 10 -2 11 -2 14 17 15 3 16 5 17 -2 18 -7
~eed> 11 7 14 -2 18 5
~eedi 11 5 18 -2
~eeds 2 -4 6 -2 9 3 10 -2 11 -2 14 17 15 3 16 5 17 -2 18 -7
~eeks 9 4 11 -2
~een> 5 7 7 -2 12 -5 14 -3 15 14 17 -3 18 -6
~eep> 9 -2 10 -2 11 -4 14 -4 15 20 16 -2 18 2
~eeps 5 -5 7 2 10 -11 11 23 12 2 14 -2 16 2 18 -3
~eer> 5 -2 12 4
~eet> 7 -2 8 23 14 -7 15 -2 18 -3
~efal 5 4 6 -4 11 2 14 6 18 -2
~efek 10 6 14 -2 15 4
~efga 7 10 9 -3
~efka 14 2 15 6
~eft> 1 -2 3 -3 14 -2 16 6 17 -2 18 6
~egel 5 -7 6 5 12 10 14 -2
~egen 3 9 5 -2 10 -2 12 2 14 -3 15 2 17 5 18 -5
~egne 6 4
~egt> 10 4 16 7 18 -2
~ehen 0 2 10 2 11 5 18 -2
~ehin 0 6 5 4 9 -2 13 -4 14 2 16 4 18 -6
~ehr> 7 11 10 -2 12 2 16 -2 18 -2
~eht> 1 7 7 3 9 -2 10 -2 11 -2 12 2 14 2 15 3 16 -2 17 -2 18 -5
~ehwe 6 2
~eibt 10 2 16 4
~eich 14 2
~eift 0 5 11 3
~eigh 1 -7 5 -3 7 -4 12 4 15 -6 16 4 17 10 18 7
~eigt 1 4 2 -2 9 -2 11 6 13 3 14 -2 18 -2
~eili 2 2 7 3 9 -4 14 4
~eim> 2 3 12 3
~eime 9 2
~ein> 5 -4 6 2 7 -2 9 6 10 -2 11 3 12 2 14 -3 17 -2 18 2
~eine 1 -3 3 5 4 2 6 -6 8 2 11 -2 12 2 13 4 14 3 16 -3 18 3
~einf 18 6
~eing 3 2 6 2 8 2 14 -2 18 -2
~eini 1 -4 12 -2 16 3 18 5
~eins 2 4 6 5 10 -2
~eiss 1 11 6 11 10 -2 13 2 14 -6 16 -5 17 -2 18 -3
~eit> 12 3 18 -2
~eite 11 -2 14 -3 18 11
~eitu 0 5 18 -2
~eizk 11 5
~eizu 0 -3 11 15 18 -3
~ekip 1 2 14 6 18 -2
~ekom 2 2 6 5 14 -3 18 6
~eks> 9 4 11 -2
~ekt> 10 6 14 -2 15 4
~elan 14 9 18 -2
~elbe 0 5 7 -3 16 4
~elde 15 9 18 -3
~elec 10 5 14 -2 18 8
~elev 5 2 10 -2 12 11 18 -3
~elf> 14 -2 15 23 18 -12
~ell> 1 -4 4 -2 10 8 11 -2 14 -2 16 4 18 3
~ella 7 14 8 -2 10 -2 11 -2 12 4 17 -2 18 -4
~elle 1 -2 6 -2 7 2 9 -3 10 7 14 6 16 2 17 -2 18 -6
~ello 0 12 1 -2 5 -2 7 -2 9 -4 11 -2 14 -3 15 -2 16 -2 17 -2 18 12
~ells 11 4 13 3 16 6 18 -4
~ellt 17 5
~elow 7 -2 12 3
~elp> 1 -2 7 -3 9 3 18 6
~els> 6 3 9 -3 11 -3 14 -4 15 24 16 -2 18 -9
~elt> 7 2 9 9 10 -2 11 -2 14 3 15 -2 16 -2 17 3 18 -5
~ely> 12 4
~eman 5 7 12 -3 16 -2 18 6
~emen 2 -5 12 4 18 6
~emmt 14 15 18 -3
~empt 5 -2 9 6 12 2 18 -2
~enan 17 6
~ence 14 9 18 -2
~ench 14 4 18 10
~end> 1 2 2 -2 9 -2 11 11 14 -2 15 -2 16 -3 17 4 18 2
~ends 3 -3 17 5
~enev 0 2 2 11 9 -3 13 -6 15 10 17 -2 18 -2
~enge 4 18 9 -3 10 -2 14 -5 15 -2 18 5
~enha 1 9 6 -2 16 3 18 -2
~enin 3 6 6 -2 7 -2 9 2
~enla 17 10 18 -2
~enn> 2 13 13 -4 18 -2
~ennt 1 6 10 3
~enou 8 11 18 -3
~ens> 13 4 18 -2
~enst 6 4 14 8 15 -2 18 -3
~ent> 2 -4 5 -2 9 -2 11 -2 12 3 14 -2 18 13
~enti 7 8 9 -4
~entl 5 9 9 2 11 2 12 -7 18 -2
~entr 2 -2 6 12 9 -2 14 2 15 -2 16 6 17 -2 18 -6
~eone 3 9 5 -4 9 -2 11 -2 14 -3 15 14 16 2 17 -4 18 -2
~eopl 12 2 16 3
~epar 18 2
~epla 2 -4 7 2 9 5 14 4 18 -3
~eppe 1 8 6 2 9 -2 16 2 18 -2
~eps> 5 -5 7 2 10 -11 11 23 12 2 14 -2 16 2 18 -3
~ept> 13 4
~eral 7 3 9 -3
~erau 8 6 9 -2 15 -3 16 9 18 -3
~erbo 14 3 15 2
~erd> 1 -3 2 9 11 -2 13 2 18 -2
~erde 2 -2 7 -2 9 4 12 -2 13 -2 14 11 16 -3 17 13 18 -11
~erdg 0 8 5 -2 12 2 18 -4
~erdr 15 5 18 -2
~ere> 1 2 9 2 10 -4 14 -4 15 -2 16 3 17 -2 18 9
~erei 13 3
~eres 1 2 5 4 7 -2 11 -6 12 -3 14 4 16 7
~erfa 7 4 9 -3 13 4 18 2
~erfl 16 5
~erha 5 -5 7 2 9 -2 12 5
~erin 17 7 18 -2
~eris 8 6 15 -2
~erle 9 -2 14 -3 15 -2 16 -2 18 19
~erly 8 -4 14 4
~erme 11 9 18 -2
~ermi 3 -2 16 -2 18 14
~ern> 0 7 7 4 9 -3 11 -2 18 2
~ers> 0 11 5 2 9 -3 10 -3 11 -2 14 -3 15 5 16 -2 17 4 18 -4
~ersc 15 2
~erso 4 3
~ert> 0 -2 1 6 5 -5 6 -2 11 3 12 5 13 2 16 -2 18 -4
~ertu 5 6 8 -4 14 3
~eruc 9 -2 14 -4 15 -2 16 -2 17 21 18 -5
~erun 1 -3 2 2 7 15 10 4 14 -3 18 -4
~ervi 11 3 12 2 18 2
~erwa 12 3 14 2 18 -2
~ery> 7 -2 9 2 10 -2 11 -4 13 4 14 -4 15 -2 16 2 17 20 18 -6
~eryw 4 2 9 -2 16 9 18 -2
~erze 0 8 1 -4
~erzi 4 2
~esch 0 6 1 -3 6 -2 8 2 13 2 14 6 16 -2 18 -2
~ese> 6 -14 11 -2 14 11 15 -2 16 20 18 -5
~esen 6 13 14 -4 16 -2
~esnt 5 -2 9 2 11 -3 12 8 13 9 14 -2 15 4 16 -2 18 -5
~espo 13 4 14 -3 18 9
~ess> 15 3 16 4 18 -2
~esse 8 9 14 -6
~esst 8 -3 13 2 14 7 15 -2 17 -2 18 6
~essu 7 -3 9 6
~est> 10 -2 14 -3 15 4 16 5 18 4
~estu 6 2 10 2
~etec 15 6 18 -2
~eter 2 -3 7 7 9 4
~ethi 0 6 2 -13 9 -2 10 -2 11 -2 13 -4 14 -3 15 -2 16 3 17 -2 18 27
~ets> 5 -4 9 -8 10 2 11 11 12 4 13 2 17 2 18 -2
~ette 5 -7 9 3 12 9 14 2 18 -3
~etti 11 -3 14 -2 16 -2 18 15
~etwa 15 7 18 -2
~etzt 1 -6 2 2 6 -3 7 -2 14 8 18 11
~euch 1 -2 7 -2 10 9
~euer 0 5 1 -2 14 -3 15 11 16 -2 18 -2
~eute 6 4 14 -2 15 -2 18 11
~evat 5 2 10 -2 12 11 18 -3
~even 6 -2 7 -2 9 3 17 2
~ever 1 3 2 5 4 -3 10 -2 11 -4 13 -4 15 3 16 2 17 17 18 -7
~ewis 16 2
~ext> 1 11 14 -8 15 -3 16 4
~fahr 6 3 9 -2 10 -3 12 11 14 2 15 2 16 -3 18 -4
~fall 5 2 6 -3 9 -2 10 3 14 2 16 3
~fan> 10 7 14 -2 18 -2
~fass 2 10 6 2 13 -4
~fast 6 2 10 2
~fath 18 2
~faul 9 3
~fehl 6 -2 13 3 14 10 15 2 18 -6
~fekt 10 6 14 -2 15 4
~fell 10 4 13 4
~fen> 4 -2 6 3 9 4 10 -2 11 -2 14 -4 15 8 17 2 18 -6
~fenc 14 9 18 -2
~fens 14 9 18 -3
~feue 0 5 1 -2 14 -3 15 11 16 -2 18 -2
~few> 9 3 11 4
~ffen 0 5 1 -4 3 2 6 2 16 -2
~ffne 15 6
~fgar 7 10 9 -3
~figh 3 12 6 -2 9 -2 10 -2 14 -2 15 -2 16 -2 17 11 18 -3
~fill 7 5 9 -4
~fire 0 -2 1 9 2 -2 5 -2 7 -2 9 -3 10 -2 11 -2 12 -2 13 -4 14 5 15 12 16 -3
~five 14 -3 18 14
~fkas 14 2 15 6
~flam 1 3 13 3 18 -2
~flat 3 9 4 2 6 -2 7 3 9 -2 10 4 11 3 14 -3 15 -2 17 -2 18 -3
~flie 6 -15 10 5 14 16 18 -2
~floo 2 -3 5 2 10 2 12 3 14 2 17 2
~flow 7 -2 16 6
~flur 2 2 15 4 18 -2
~flus 7 -2 9 14 16 -2 18 -2
~fob> 15 3
~foot 6 13 10 -2 14 -2 16 -2
~for> 4 -4 5 5 7 -3 9 3 11 2 12 -3 14 -3 18 7
~frau 3 2 12 3 17 -2 18 -2
~frid 9 -3 13 7
~from 2 2 6 -2 7 4 9 -3 14 -2 16 2 17 2 18 2
~fron 8 -4 14 7 15 2 17 9 18 -5
~fter 7 -2 14 2 18 10
~full 6 -2 7 -8 9 6 10 -2 11 -2 14 15 15 -2 16 -3 17 7 18 -5
~funk 2 3 10 2 13 2
~fur> 18 8
~fuse 10 10 13 -5
~fzug 10 2 12 13 14 -2 18 -4
~gain 1 -3 2 -3 5 -3 7 -2 9 -2 12 5 14 3 15 -3 16 -3 17 -2 18 16
~gang 3 2 6 3 10 2 14 -2 16 2 18 -2
~ganz 0 -2 7 -2 9 3 11 2
~gara 6 5 7 3 9 -3 10 6 11 -4 14 2 15 -2 16 5 18 -4
~gard 9 -2 10 -2 14 7 15 -2 18 8
~gare 16 4
~gas> 0 7 10 -2 14 -2 15 -2 16 -2 18 10
~gasg 18 2
~gash 1 -3 11 2 13 4 18 -2
~gasz 18 5
~gave 6 18 10 -2 14 -2 16 -3 18 -2
~gebl 9 2
~gebr 4 14 6 2 9 8 11 -2 12 -2 14 -8 16 -3 17 -2
~gefa 5 4 11 2 14 4 18 -2
~gege 1 2 3 11 14 -2 15 3 18 -3
~geht 5 3 12 2 14 5 15 3 18 -3
~gehw 6 2
~geki 1 2 14 6 18 -2
~gel> 3 -3 5 -7 6 4 12 9 14 -3 15 4 17 4 18 -3
~gela 14 6 15 12 18 -7
~gelb 0 5 7 -3 16 4
~gen> 1 5 3 4 7 -6 9 3 10 -3 11 -2 12 3 14 -5 15 -3 16 -2 18 7
~gend 9 -2 10 -2 11 12 14 -3 15 -2 16 -2 17 2 18 2
~gens 15 5 18 -2
~gent 5 8 10 -2 12 -7 14 6 18 6
~ger> 3 2 18 6
~gera 16 9 18 -2
~geri 8 6 15 -2
~gers 15 9 18 -2
~geru 9 -2 10 -2 11 -2 14 -4 15 -2 16 5 17 19 18 -5
~ges> 1 -2 5 7 8 20 9 4 12 -7 14 -7 15 -2 16 -2 18 -4
~gesc 0 6 6 -2 8 3 13 3 14 7 16 -2 18 -6
~gesp 9 -2 10 -2 11 -2 12 3 14 -3 15 20 16 -2 17 3 18 -8
~gest 9 -2 14 12 15 4 16 -2 18 -3
~get> 4 7 5 5 9 -4 11 -2 14 -3 15 -2 18 6
~getr 6 3 17 2
~gets 9 -11 11 14 13 3
~gett 11 -3 14 -2 16 -2 18 15
~gewa 11 3 14 8 15 -2 18 -4
~gewi 16 2
~ghbo 1 -7 5 -3 7 -4 12 4 15 -6 16 4 17 10 18 7
~ght> 2 -2 3 3 4 -2 5 -3 6 -2 7 -2 10 3 11 7 12 2 15 -8 16 -5 17 15 18 -7
~ghti 3 12 6 -2 9 -2 10 -2 14 -2 15 -2 16 -2 17 11 18 -3
~ghts 10 6
~ging 2 2 5 2 7 2 9 -2 14 -2
~glas 4 2 8 3
~gluc 0 -3 11 7
~gnet 6 4
~goes 10 -2 14 -2 15 2 17 15 18 -3
~goin 1 3 10 -13 11 24 14 -2 15 -2 18 -2
~gone 1 11 2 2 16 -4
~good 14 -2 18 9
~got> 5 -2 12 8 16 -3
~gril 1 2 14 -2 16 3
~grou 5 6 12 -4
~gska 2 3
~gstu 8 5
~gute 0 6 6 4 14 -2 18 -4
~habe 10 -2 11 -3 14 -3 15 18 16 -2 17 -2
~had> 4 -6 9 2 11 -2 18 11
~hahn 7 3 9 -2
~half 5 2 10 2 13 4 14 2 18 -2
~hall 2 -3 7 2 10 5
~halt 2 2 5 -2 10 9 12 2 14 -2
~hand 1 12 5 3 6 2 14 -2 16 -3 18 -2
~hang 5 2 6 2 10 2 12 3 14 -4 15 6
~hank 1 -2 14 -3 15 -3 18 21
~has> 1 3 3 6 5 9 6 4 7 -3 9 3 11 -2 14 -5 15 4 16 -5 17 -5 18 -6
~hat> 5 -2 6 7 7 -2 12 3 13 2 14 2 15 -2
~haus 1 4 4 10 6 -3 8 8 10 -2 11 -2 12 -2 14 3 15 -2 17 -3 18 -2
~have 3 -2 6 -2 14 -3 15 -2 18 13
~hbar 0 4 3 -2 16 2 17 9 18 -4
~hbec 9 2
~hbou 1 -7 5 -3 7 -4 12 4 15 -6 16 4 17 10 18 7
~head 0 2 7 -8 9 9 11 -2 17 2
~hear 4 -2 5 9 12 -7 18 3
~heat 2 -2 9 -2 11 16 13 4 14 -2 18 -4
~heck 7 -2 9 2
~hed> 5 -3 6 -2 8 2 10 -2 11 -2 12 7 14 -3 15 20 16 -4 18 -7
~heis 13 3
~heiz 0 -2 9 -2 11 19 14 -2 18 -4
~hell 5 -2 8 2 9 -2 11 -2 14 -2 15 -2 16 -2 18 16
~help 1 -2 7 -3 9 3 18 6
~hen> 3 -2 4 4 7 4 9 5 10 3 11 -2 12 2 13 -3 15 -2 16 -3 17 -3 18 3
~hene 0 2 2 11 9 -3 13 -6 15 10 17 -2 18 -2
~her> 1 -2 3 -2 4 6 5 8 6 -2 7 -2 8 -2 9 -3 10 -2 13 4 14 -6 15 9 16 -3 18 2
~herd 1 -3 2 9 11 -2 13 4 18 -2
~here 1 3 5 2 7 -2 10 -3 11 -4 12 -2 15 -2 16 7 18 3
~herm 11 19 14 -3 18 -4
~herr 1 2
~heru 1 -3 2 2 7 15 10 4 14 -3 18 -4
~heut 6 4 14 -3 15 -2 18 11
~hgeb 6 5 10 3 14 -2
~hick 1 2 9 2
~high 6 4 9 -2 11 2 14 -4 18 3
~hild 3 2 9 2 11 -2 15 5
~hilf 3 2 5 3 17 -2
~hind 0 6 5 4 9 -2 13 -4 14 2 16 4 18 -6
~hine 2 8 9 -3 13 9 14 -2 16 -2 17 -2 18 -3
~hing 0 3 1 4 2 -3 4 -2 5 -2 6 -2 8 10 9 -5 10 -2 12 -2 13 -2 14 -6 15 -3 18 13
~hink 4 10 9 -4
~hint 12 7 14 -4
~his> 3 3 5 4 9 9 11 -3 12 -2 14 -2 17 -2 18 -3
~hiss 0 11 13 -4
~hit> 0 14 6 6 7 -2 9 -3 14 -3 18 -4
~hlaf 17 7 18 -2
~hlag 2 3 3 -3 6 -2 8 3 17 7
~hlec 0 2
~hlen 6 -2 15 5
~hler 10 3 13 3 18 4
~hlie 8 4 13 2 14 2 15 -2 17 -2 18 5
~hlos 8 6 14 -3 15 7 18 -2
~hlsc 13 11 18 -2
~hlt> 1 -9 13 4 14 7 15 2 18 5
~hlus 7 -2 8 14 10 -2 14 -3 15 8 18 -5
~hmas 13 6 17 -2
~hmel 15 10 18 -3
~hne> 8 17 9 -2 13 2 14 -2 15 -2 18 -4
~hnel 12 2 18 6
~hnun 1 3 5 3 7 -2 8 7 9 -2 11 10 14 -6 15 -3 16 -2 18 -3
~hob> 13 3
~hoch 7 16 9 -8
~hock 18 6
~hof> 6 3 10 2 14 -3 15 3 16 3 17 2 18 -4
~hole 7 -6 9 5 11 -2 14 22 15 -2 16 -2 18 -9
~home 6 -2 14 -2 18 12
~hon> 7 3 9 -2 14 -2 15 -2 18 12
~hort 2 11 7 2 18 -4
~hose 9 9 18 -2
~hoss 0 8 5 -2 12 3 18 -4
~hot> 1 2 7 -2 9 4 10 -2 11 11 13 2 14 -2 18 -4
~houg 3 -3 18 3
~hour 5 8 12 -4
~hous 7 -2 14 -3 18 11
~hout 16 -2 17 10 18 -2
~howe 7 -13 9 17
~hows 11 3 12 6 13 4 15 -2 18 -2
~hran 7 -2 13 9 14 5 18 -3
~hrea 3 7 14 -2
~hree 9 2 11 -3 18 4
~hroo 3 10 6 -2 10 4 11 -2 14 3 18 -4
~hrou 7 8 9 -4
~hrra 1 2 10 -2 14 6 15 5 18 -2
~hrst 12 11 16 -2 18 -2
~hrt> 17 2
~hte> 9 -2 10 -2 14 -2 15 -2 18 15
~hter 3 3
~htig 12 2
~htin 3 12 6 -2 9 -2 10 -2 14 -2 15 -2 16 -2 17 11 18 -3
~hts> 3 -2 9 -2 10 4 11 -2 14 -4 15 -2 16 -2 17 26 18 -6
~htsc 2 2
~hund 9 -2 10 -2 11 -2 12 -3 14 -6 15 -2 16 25 17 3 18 -2
~husb 3 -10 18 11
~hut> 5 3 14 4 17 9 18 -5
~hwar 1 4 2 -2 9 -2 10 -2 11 -2 14 22 15 -2 16 -2 18 -7
~hwas 13 8
~hweg 6 2
~hwer 4 2 14 6 18 -2
~hwin 0 7 11 -2
~iato 0 -2 7 3 9 -2 11 18 14 -2 16 -6 18 -3
~ible 17 -2 18 11
~ibt> 9 -2 14 -3 15 -2 16 2 18 12
~ice> 2 -5 3 -3 5 -4 12 5 14 -3 18 17
~iced 13 9 18 -2
~ich> 2 2 3 3 5 3 6 3 7 -2 10 -4 12 -2 13 -3 14 -5 15 5 16 -5 18 5
~iche 9 -2 10 3 14 12 15 -2 16 -2 17 2 18 -3
~icht 6 -2 7 -2 9 2 11 7 12 2 13 4 14 -3 15 -2 18 -2
~ick> 6 5 14 -2
~icke 9 2 10 -2 12 7 18 -2
~iday 18 4
~ide> 3 12 5 2 14 -4 18 -4
~idge 9 -3 13 8
~idor 1 2 14 -2 16 3 17 7 18 -2
~ids> 7 -4 17 8
~iech 0 4 1 -2 2 2 9 3
~iede 11 3 14 -3 18 9
~iefg 7 10 9 -3
~iefk 14 2 15 6
~iege 5 -7 6 4 12 11 14 -3 18 -2
~iegt 10 4 16 7 18 -2
~ieht 1 13 13 2 18 -3
~iele 18 2
~iema 5 -2 14 -2 18 11
~iept 13 4
~ier> 4 -4 5 10 12 -3 14 -5 18 14
~iert 1 3 6 -2 9 2 16 8 18 -5
~iese 6 -15 11 -2 14 12 16 20 18 -5
~iess 8 4 13 2 14 2 15 -2 17 -2 18 5
~ife> 1 -2 4 12 17 -3
~iff> 15 2
~ift> 5 4 9 -2 10 -4 12 22 14 -4 15 -2 16 3 17 -3 18 -6
~igar 16 4
~igen 9 -2 12 -3 14 -2 15 -2 16 2 18 15
~igh> 6 4 9 -2 11 2 14 -4 18 3
~ighb 1 -7 5 -3 7 -4 12 4 15 -6 16 4 17 10 18 7
~ight 1 -2 2 -2 3 8 4 -2 5 -3 6 -2 7 -2 10 5 11 7 12 2 15 -8 16 -6 17 13 18 -6
~igt> 1 4 2 -2 9 -2 11 5 13 2 14 -3 15 -2 16 -2 18 6
~ike> 5 -2 9 -3 10 -2 11 -2 14 -4 15 20 16 -4 17 -2 18 5
~ild> 3 2 15 6 18 -3
~ildi 1 -2 7 -5 8 3 9 5 18 4
~ildr 9 2 11 -2 18 3
~ile> 6 -9 14 17
~iler 0 3 7 3 9 -3 11 13 15 -2 16 -2 18 -4
~ilet 7 2 9 12 14 -2 18 -2
~ilfe 3 2 5 3 17 -2
~ilin 2 2 7 8 9 -4 14 4 18 -2
~ill> 3 14 4 -2 5 -2 6 -2 7 -2 10 -3 11 -2 14 -5 15 -3 16 -3 17 -2 18 13
~illi 17 6
~ills 7 5 9 -5
~ime> 9 3 11 -2
~imer 9 2
~imes 18 4
~imme 8 -4 9 -4 10 10 12 -2 13 -2 15 -3 16 -2 17 -2 18 12
~immt 1 -4 13 5 18 5
~ince 7 -2 9 9 18 -2
~ind> 0 4 5 3 7 -2 9 -2 10 -2 11 -2 13 -3 15 -2 16 3 17 -2 18 4
~inde 0 5 12 4 18 -3
~indo 1 11 14 2 15 -2 18 -2
~ine> 1 -2 2 14 3 5 5 -2 6 -7 8 2 9 -3 10 -5 11 -2 13 7 14 3 15 -3 16 -2 18 -2
~inen 3 -2 4 4 5 -2 6 -4 12 3 13 3 15 2 16 -2 18 6
~iner 1 2 5 4 10 2 15 -2 18 -2
~infa 4 2 18 -2
~ing> 1 2 2 -2 3 2 6 2 9 -2 10 -2 11 4 13 -2 14 -4 15 3 17 2
~inga 3 2 6 3 10 2 14 -2 16 2 18 -2
~inge 1 -2 8 16 9 -2 10 -3 11 8 12 -3 14 -7 15 4 17 -2
~ings 17 2
~inig 1 -4 12 -2 16 3 18 5
~ink> 4 8 7 2 9 -4 18 -2
~inks 16 7 18 -2
~inkt 9 -2 10 4 12 -2 15 4 16 6 18 -2
~ins> 1 2 7 -3 8 12 9 -5 11 -4 14 2 15 -2 16 11 18 -6
~inst 1 -3 2 2 4 -2 6 4 7 -2 15 3 18 3
~insu 1 -3 18 8
~int> 14 4
~inte 2 -4 10 3 12 6 14 -3 15 3
~into 1 -4 3 10 9 -2 14 -2 16 4 18 -3
~inut 5 3 7 3 9 -3 15 3
~ion> 1 2 7 -2 10 11 11 -2 12 2 18 -7
~ipe> 0 10 7 3 14 -2 18 -2
~ippi 7 4 9 4
~ippt 1 2 14 6 18 -2
~ips> 7 -2 9 8 10 9 13 -5 18 -2
~ird> 0 2 5 -2 7 7 9 -2 10 -3 11 -2 13 3 14 -3 15 -2 16 -3 17 3 18 7
~ire> 0 -2 1 9 6 -2 7 -2 9 -3 10 -2 11 -2 12 -2 13 -4 14 5 15 13 16 -2 17 -3
~ired 12 4
~ires 2 2
~irne 10 10 18 -2
~irs> 1 6 2 -2 3 8 4 -5 6 5 7 4 9 -3 11 -2 14 -3 16 -2 17 3 18 -5
~irty 11 -2 13 3 14 7 16 -3
~irwe 1 -8 16 9
~isch 2 2 5 4 6 -2 9 13 10 -2 11 -2 14 3 15 -3 18 -5
~ise> 12 6
~ish> 6 -3 16 7
~ishw 13 8
~iss> 13 3 14 7 18 -3
~isse 6 15 8 5 9 -2 10 -2 14 -5 15 -3 16 -2 18 -3
~issi 0 10 13 -4
~ist> 4 4 6 -5 7 -2 8 -2 9 -4 10 7 13 -2 14 9 16 -2 17 -3
~iste 1 4 2 -2 4 21 6 2 7 2 9 -4 14 -4 18 -11
~itch 3 -2 10 13 11 -3 13 -2 14 -2 15 -3 16 -2 17 -3 18 10
~iten 14 -3 18 14
~iter 4 2 13 2 18 -2
~ith> 2 -2 5 -2 7 4 9 -3 12 3 17 7
~its> 5 -3 6 -2 7 4 8 14 11 4 14 -5 15 -2 16 -2 18 -3
~itt> 0 7 3 11 14 -2 15 -2 18 -6
~itte 0 3 2 -2 5 -2 6 -2 7 -2 11 6 12 -3 13 -2 14 4 18 3
~ittl 12 3 13 2
~itun 0 5 18 -2
~ity> 10 8
~itzt 2 3 7 -6 9 8
~ive> 2 -2 5 -2 9 -4 10 -3 11 -3 13 2 14 16 15 -4 16 -3 17 -3 18 12
~ivin 7 3
~izko 11 5
~izun 0 -3 11 15 18 -3
~izzy 0 5 11 -2
~jahr 1 -7 6 -2 14 10 18 4
~jede 8 17 14 -2 15 -2 18 -4
~jema 12 3 16 -2
~jetz 2 2 6 -3 14 3
~just 6 12 14 -3 18 -2
~kabe 2 3 10 11 18 -4
~kalt 11 18 18 -9
~kann 8 8 14 -6 16 -2 17 6
~kapu 9 -2 15 -3 16 -2 18 13
~kast 1 -2 2 3 9 6 10 -2 15 4 18 -3
~kdos 10 7
~ked> 2 -4 5 6 9 2 10 -2 11 -3 14 -4 15 14 16 -3
~keep 5 -5 9 -3 10 -11 11 16 13 -2 14 -5 15 14 17 -2
~kein 7 -3 9 9 10 -2 11 7 13 4 14 -4 15 -3 16 -2 17 3
~kell 0 2 1 -2 7 3 9 -2 10 8 11 -2 14 -2 15 2 16 4 17 -2 18 -5
~kelt 9 15 10 -2 12 2 14 4 15 -2 16 -2 17 -2 18 -4
~ken> 4 3 5 2 7 3 8 -5 9 -3 12 -2 13 -2 14 5 15 -3 16 3 17 -2 18 4
~ker> 0 7 6 -9 12 2 14 10 17 -3 18 -2
~kert 0 -2 5 -7 11 6 12 7
~kes> 0 6 5 -2 6 -2 9 2 10 -5 11 -2 12 11 14 7 15 -2 16 -2 17 6 18 -10
~ket> 7 2 9 -2 10 6 11 2
~kets 10 3
~kett 10 10 13 -5 14 6 18 -2
~key> 14 -3 15 6 17 -2 18 9
~kids 7 -4 17 8
~kill 3 9 14 -2 17 2 18 -3
~kind 12 3 18 -2
~king 1 -2 3 10 5 -4 6 3 7 -2 12 2 15 -2 16 4 17 -3 18 -6
~kipp 1 2 14 6 18 -2
~kitc 3 -2 7 2 10 -2 11 -2 15 -2 16 -2 17 -2 18 16
~klem 14 14 15 -2 18 -3
~klin 1 3 2 -2 9 -2 11 -2 14 8 15 9 18 -4
~knal 17 2
~kner 1 2 13 5
~knif 13 2 17 -2 18 4
~knis 1 5
~knob 11 5 13 4 14 -2
~komm 1 2 6 5 7 7 8 7 10 -4 11 -3 12 3 13 -2 14 -8 15 -4 16 -4 17 -3 18 6
~kon> 7 -2 14 9 16 2
~kopf 7 -8 9 10
~korp 11 5
~kuch 1 3 7 3
~kuhl 13 11 18 -2
~kumm 0 7 11 -2 18 3
~lack 1 18 4 -6 5 -6 9 -2 10 16 11 -2 12 4 14 -3 15 -2 16 -2 17 -3 18 -7
~lag> 2 5
~lage 6 3 8 4 14 -3 15 4 18 -2
~lagt 3 -4 17 8
~lame 1 2
~lamm 5 2 13 4
~lamp 1 -2 2 7 7 -2 10 14 12 -5 18 -2
~land 10 2 14 6 18 -2
~lang 12 3 17 9 18 -2
~laps 6 2 14 7 18 -3
~lar> 6 4 7 13 8 -2 9 -2 10 -2 11 -2 16 3 17 -2 18 -5
~larm 1 3 5 2 9 -2 10 -4 11 -2 14 -3 15 8 16 -2 17 14 18 -7
~lass 8 3 11 6 12 2 14 -2 16 -2 18 -2
~last 2 -3 5 -3 7 -5 10 -2 12 3 18 17
~lat> 3 9 6 -2 7 3 9 -2 10 4 11 3 14 -3 15 -2 17 -2 18 -3
~late 6 2 9 -2 12 3 14 -6 17 10 18 2
~latt 6 9 14 -2 16 -2
~latz 7 4 9 -2 18 3
~laub 4 2 9 -2 10 -2 11 -2 14 -2 15 -2 16 3 18 14
~lauf 14 -2 15 8 18 -5
~laun 13 6
~lcon 1 -2 5 9 11 -2 14 -2 16 9 18 -3
~lder 0 11 1 2 7 -2 9 -3 11 -2 14 -3 15 7 16 -2 17 4 18 -5
~ldin 1 -3 6 10 7 -5 8 2 9 4 14 -3 18 2
~ldre 9 2 11 -2 18 3
~leak 9 17 10 -2 13 2 15 -2 16 -2 18 -5
~lean 4 2 6 2 14 -2
~leas 2 -2 4 -5 7 -4 8 -3 9 3 11 -2 12 -2 14 -2 18 20
~leav 1 3 15 -2 16 3
~lech 0 2
~leck 14 3
~lect 10 5 14 -2 18 7
~led> 5 -3 12 -9 16 20 18 -2
~leed 11 9 18 -3
~leer 1 2 5 -2 12 4
~left 1 -2 3 -3 14 -2 16 6 17 -2 18 6
~leib 10 2 16 4
~leit 0 5 4 2 18 -2
~lemm 14 15 18 -3
~len> 5 2 6 -4 7 -2 8 -2 11 2 14 8 15 3 16 -2 17 2 18 -3
~ler> 0 2 1 -2 5 5 7 3 9 -4 10 7 11 5 13 2 14 -4 16 2 17 -2 18 -6
~les> 8 -8 16 11 18 7
~let> 9 8
~lett 4 2 7 2 9 3 14 2 18 -3
~letz 1 -7 7 -2 14 7 18 12
~leva 5 2 10 -2 12 11 18 -3
~leve 7 4 9 -4 14 11 15 -3 18 -2
~lfe> 3 2 5 3 17 -2
~lich 10 5 12 2 17 2 18 -3
~lick 8 2 10 -2 12 4
~lieg 5 -2 10 3 12 2 14 -2 16 9 18 -3
~lier 4 -4 18 15
~lies 6 -12 8 3 13 2 14 15 15 -2 17 -2 18 4
~lift 5 4 9 -2 10 -4 11 -2 12 23 14 -4 15 -2 16 4 17 -3 18 -6
~lig> 0 5 18 2
~ligh 5 -2 9 -3 10 -2 11 14 12 5 13 3 14 8 15 -3 16 -4 17 -2 18 -7
~like 7 2 9 -2 14 -2 15 -2 16 -3 18 14
~ling 0 -2 1 7 4 5 6 2 7 5 9 -4 10 -2 11 -2 14 -3 15 3 18 -3
~link 9 -3 10 5 14 9 15 4 16 -2 18 -3
~lit> 6 8 7 -10 9 10
~litt 12 3 13 2
~live 12 2
~livi 7 3
~lkas 9 8 18 -2
~lkon 7 -2 14 10 18 -2
~llap 6 2 14 7 18 -3
~llar 7 14 8 -2 10 -2 11 -2 16 3 17 -2 18 -4
~lle> 7 -8 9 8 14 6
~lled 5 -3 12 -9 16 20 18 -2
~llen 5 3 6 -3 8 -2 11 3 14 10 15 -2 18 -3
~ller 0 2 1 -2 7 3 9 -2 10 8 11 -2 14 -2 15 2 16 3 18 -5
~llin 1 10 4 10 14 -8 15 -2 16 -2 17 3
~llo> 5 -2 8 2 9 -2 14 -2 15 -2 16 -2 18 15
~llow 0 16 7 -2 9 -3 18 -2
~llra 1 3 16 2
~lls> 6 -3 7 3 9 -2 11 3 13 2 16 8 18 -3
~llt> 9 7 14 -2 16 3 17 4 18 -3
~llwa 7 2 16 2
~lmas 13 3
~lmt> 1 4 13 -2 16 -2
~lock 4 -4 5 5 6 -7 8 2 9 -2 10 -2 11 -3 12 -2 14 2 15 28 16 -2 17 -2 18 -6
~lood 1 -2 7 -2 10 5 18 6
~look 2 -4 10 4 14 -2 15 -2 16 -2 17 -2 18 14
~loor 2 -3 5 2 12 4 14 2 17 2 18 -3
~loos 9 3 11 3
~lose 8 -3 13 2 14 2 17 3
~loss 8 5 14 -3 15 8 18 -2
~lost 9 -2 10 2 14 4 15 5 18 -2
~loud 1 11 8 -4 13 4 14 -9 15 -2 17 10 18 -3
~low> 0 12 2 -2 7 -3 11 -2 12 5 14 -2 18 -2
~lowi 0 13 7 -4 9 -3 14 -2 16 5 18 -2
~lpla 18 3
~lrau 1 3 16 2
~lsch 9 -2 13 10 14 -2 15 6 18 -4
~lte> 1 2 2 2
~lted 5 19 6 2 14 -5 15 -2 17 -3 18 -5
~lter 10 11 18 -3
~luck 0 -3 11 7
~lue> 3 -12 18 13
~luft 0 -2 1 2 11 5
~lug> 9 4
~lur> 2 3 15 4 18 -2
~luss 7 -3 8 12 9 5 10 -2 11 -2 14 -3 15 7 16 -2 18 -6
~lute 7 2
~lve> 7 5
~lway 7 2 16 2
~lyin 4 2
~mach 2 8 9 -3 12 -2 13 6 17 -2 18 -2
~main 7 6 8 3 9 2 11 -2
~make 0 8 9 -2 11 -2 12 5 13 -4 15 10 17 -5 18 -2
~mal> 10 3 11 3 14 -2 15 5 18 -2
~mall 9 2 11 -4 14 8
~man> 1 9 3 3 5 6 7 7 10 -2 12 -7 16 -4 17 -2 18 -3
~mand 12 3 16 -2 18 7
~mann 18 2
~mark 0 2 11 -4 14 6
~masc 13 9 14 -2 17 -2
~mebo 11 2 12 -11 15 -2 16 13 17 -2 18 6
~med> 3 2 5 3
~mehr 6 4 7 13 10 -2 14 -2 16 -2 18 -2
~mein 3 6 5 2 8 4 9 -2 11 -2 12 3 14 -7 16 -2 17 -2 18 4
~meld 15 10 18 -3
~mell 0 2 11 2 13 2 16 5 18 -3
~melt 13 2
~men> 2 2 3 9 6 7 7 -2 10 -3 14 -5 15 -2 16 -3 17 -2 18 4
~ment 2 -5 5 -2 8 2 12 4 18 5
~meon 3 9 5 -4 9 -2 11 -2 14 -3 15 14 16 2 17 -4 18 -2
~mer> 9 -2 10 19 13 -2 14 -6 15 -7 16 -2 17 -2 18 10
~mern 0 7 11 -2 18 3
~mes> 7 -2 9 3 11 10 16 2
~mete 2 -3 7 7 9 4
~meth 0 6 2 -13 9 -2 10 -2 11 -2 13 -4 14 -3 15 -2 16 3 17 -2 18 27
~mgek 1 2 14 6 18 -2
~mich 3 9 5 5 9 -2 10 -2 11 -2 14 -7 15 18 16 -2 17 -2 18 -8
~min> 3 -2 5 2 12 -2 16 -2 18 11
~ming 1 3 5 5 7 5 9 -2 12 -3 14 2 16 -2
~minu 5 3 7 3 9 -3 15 3
~mir> 0 5 2 8 5 5 6 -3 13 -4
~misc 2 2 9 19 14 -5 15 -2 18 -3
~mit> 3 2 14 6 15 -2
~mme> 1 -3 5 4 10 -2 13 3 14 -2 15 -2 18 11
~mmen 1 3 2 2 4 15 6 8 7 -2 9 -3 10 -3 11 -2 12 -2 13 -2 14 -9 15 -3 16 -3 17 -2 18 6
~mmer 0 3 5 -2 8 -4 9 -3 10 9 12 -2 13 -2 14 -3 15 -3 16 -2 17 3 18 7
~mmt> 5 -3 6 -2 7 7 8 7 10 -3 11 -2 12 3 13 3 14 4 15 -2 16 -3 17 -2 18 -2
~moke 13 -2 14 -2 15 14 16 6 17 -3 18 -4
~mono 0 3
~mont 5 -5 12 10 18 2
~more 5 -2 8 3
~morg 6 4 14 -2 16 -4 18 7
~morn 7 -4 9 10 11 2 17 2 18 -2
~most 11 11 14 -2 18 -3
~moth 11 4 12 3 18 -2
~moul 14 10 18 -3
~move 5 4
~mpe> 2 3 10 9 12 -6
~mpin 7 2 17 10 18 -2
~mpty 5 -2 9 6 12 2 18 -2
~mull 1 4 16 3 18 -2
~musi 14 -2 17 16 18 -5
~muss 5 -2 6 2 9 6 10 -2 11 2 12 3 14 15 15 -3 16 -2 17 -2 18 -8
~must 7 3 9 -3 13 5
~nach 0 2 3 -2 7 -2 15 -2 17 18 18 -7
~nage 3 -3 17 6
~nall 17 2
~nan> 17 6
~nass 14 6
~nce> 2 -2 4 -2 6 8 8 -5 9 4 11 -2 14 9 15 -3 16 4 17 -2
~nch> 14 4 18 9
~nday 2 -2 14 -2 18 12
~ndel 0 7 11 -2
~nden 17 10 18 -2
~nder 6 7 7 3 9 -4 10 -2 14 5 15 -2 18 -5
~ndet 1 -3 9 -2 10 -2 11 25 13 3 14 -3 15 -2 16 -2 18 -7
~ndic 9 4
~ndig 4 -2 14 -2 15 -2 18 16
~ndin 1 3 10 3 12 5 15 -2 17 -4
~ndle 1 2 5 5
~ndli 12 3 17 4 18 -3
~ndow 1 11 14 2 15 -2 18 -2
~ndry 13 6
~nds> 3 -3 17 5
~near 4 -5 6 6 14 -2 18 5
~nebe 17 6
~ned> 6 2 9 -3 10 -6 14 7 17 -2 18 9
~need 2 -4 6 -2 8 -2 9 2 12 -2 13 -2 14 13 15 2 16 4 17 -3
~neig 1 -7 5 -3 7 -4 12 4 15 -6 16 4 17 10 18 7
~nell 12 2 18 6
~nen> 0 3 1 -2 4 3 5 -2 6 -3 12 4 13 2 16 -3 18 4
~ner> 1 2 2 -2 5 2 9 -2 11 14 14 -3 16 -2 17 -2 18 -2
~net> 2 -4 6 3 10 4
~neue 9 -3 10 -2 11 -3 14 -4 15 3 16 -2 17 -2 18 24
~neve 0 2 2 10 7 -2 9 -3 13 -6 14 3 15 11 17 -2 18 -5
~new> 6 -2 11 -4 14 14 15 8 16 -4 17 -2 18 -2
~next 1 11 14 -8 15 -3 16 4
~ngan 3 2 6 3 10 2 14 -2 16 2 18 -2
~nge> 1 3 2 -2 10 3 15 2 18 3
~ngeb 4 17 10 -2 11 -2 14 -5 15 -2 18 4
~ngel 6 2 14 -2 15 11 18 -3
~ngen 5 3 6 -2 7 -6 9 5 10 -2 11 9 12 2 14 -3 15 -2 16 -2
~nger 3 2 15 8 18 -2
~nges 1 -2 8 22 14 -7 15 -2 16 -2 18 -2
~ngin 2 3 5 2
~ngs> 2 -4 10 4 17 12 18 -5
~ngsk 2 3
~ngst 8 5
~ngt> 5 -3 6 6 7 -2 11 2 12 6 14 -3 16 -2 18 -2
~nhau 1 9 6 -2 16 3 18 -2
~nich 2 -2 6 -2 11 9 12 3 13 5 14 -4 15 -2 18 -2
~niem 5 -2 14 -2 18 11
~nife 13 2 17 -2 18 4
~nige 6 -2 12 -2 16 3
~nigh 1 -2 3 -2 5 -2 7 -2 9 5 10 11 11 -3 12 -2 13 -2 14 -8 15 -8 16 -3 17 26
~ning 3 2 7 -3 9 6 14 -2 16 -2 17 4 18 -2
~nist 1 5 6 3 14 -2
~nke> 9 -3 10 -2 14 5 15 -3 16 -2 17 -2 18 16
~nks> 1 -2 14 -2 15 -2 16 5 18 7
~nkt> 6 10 9 -2 10 3 12 -3 14 -6 15 3 16 4 18 -3
~nly> 5 -4 7 -4 9 -5 10 3 11 12 12 4 18 -2
~nne> 7 -4 9 2 14 -2 16 13 18 -3
~nnen 5 2
~nnin 17 6
~nnt> 1 6 10 5 11 2 18 -3
~nob> 11 5 13 4 14 -2
~nobo 18 8
~noch 6 2 9 -2 10 -3 14 3 15 -2 18 10
~nois 12 6
~not> 9 -2 12 5 14 -3 18 9
~noug 8 11 18 -3
~now> 3 11 6 -2 7 -3 11 -2 14 -2 18 6
~noxi 0 3
~nres 13 4 14 -3 18 9
~nsch 2 2 14 -2 15 7
~nser 10 2
~nsiv 13 4 14 -3 18 9
~nsta 1 2 4 -2 13 2 15 3 17 5 18 -3
~nste 2 2 14 7 15 -2 18 2
~nsur 1 -3 18 8
~nswe 5 3 12 -3
~ntag 3 -2 12 3 17 7
~nten 6 -2 8 14 15 -3 17 3 18 -3
~nter 2 -2 6 4 7 10 12 3 14 -6 15 2 16 -2 18 -4
~nth> 5 -5 12 6
~ntil 6 -2 9 -2 14 -2 17 3 18 11
~nto> 1 -4 3 10 9 -2 14 -2 16 5 18 -3
~ntra 2 -2 6 13 8 -7 9 -2 14 8 15 -2 16 6 17 -2 18 -5
~nung 1 3 4 -2 5 3 7 -2 8 6 9 -2 11 10 14 -6 15 -2 16 -2 18 -2
~nur> 9 -2 10 -2 14 12 17 4 18 -7
~nute 5 3 7 3 9 -3 15 3
~nze> 0 -2 11 3 17 2
~nzen 7 -2 9 4 13 5
~oake 7 2
~oard 14 7
~oat> 4 12 7 21 9 -2 10 -3 11 -2 14 -2 15 -3 16 -4 17 -2 18 -7
~oben 6 2
~obod 18 8
~och> 6 2 7 13 9 -8 10 -3 11 -2 14 2 15 -2 16 -2 18 9
~oche 4 12 5 -2 6 2 7 -2 9 9 11 -2 14 -7 17 -2
~ocht 3 2 9 -2 14 -2 15 -2 17 -2 18 15
~ock> 2 2 4 -5 5 -2 8 2 9 3 10 -2 11 -2 14 -5 15 19 16 -2 17 -3 18 -4
~ocke 2 -2 5 6 6 -4 7 -2 10 6 11 -2 14 5 15 12 16 -2 18 -6
~ockn 1 2 13 5
~ode> 11 7 15 2 18 -3
~oden 1 2
~ody> 12 -9 14 -2 15 -2 16 10 17 -2 18 10
~oes> 5 -2 9 -2 10 -2 12 3 14 -2 15 2 16 -2 17 13 18 -4
~oesn 5 -2 9 2 11 -3 12 8 13 9 14 -2 15 4 16 -2 18 -5
~off> 4 -2 7 8 8 14 9 -5 12 -2 14 -4 15 -2 16 -3 17 5 18 -3
~offe 0 5 1 -4 5 -2 6 2 12 -15 16 17
~offn 15 6
~ohl> 0 8 18 -2
~ohne 5 -2 8 15 9 -2 11 -2 12 2 14 -3 15 -3 16 -2 17 -2 18 2
~ohnu 1 3 5 3 7 -2 8 7 10 2 11 12 14 -6 15 -2 16 -2 18 -8
~ohr> 7 2 9 4
~ohre 9 5 10 6 18 -2
~oht> 3 12 14 -2 18 -2
~oile 0 2 7 3 9 6 11 9 14 -2 15 -2 16 -2 18 -5
~oing 1 2 4 3 10 -12 11 23 14 -2 15 -2 18 -3
~oise 12 6
~oke> 9 -2 13 -2 14 -2 15 11 16 5 17 -2 18 -3
~oken 0 -2 1 -2 2 -2 4 4 5 3 6 -2 7 3 8 -7 9 -3 12 -2 13 -2 14 7 15 -3 16 5 17 -2 18 6
~oker 0 10 13 2 17 -4
~okin 12 -2 16 12 18 -2
~old> 5 11 7 -2 9 3 11 5 12 -5 14 -2 15 -2 16 5 18 -5
~ole> 7 -6 9 5 11 -2 14 22 15 -2 16 -2 18 -9
~oll> 10 2 16 9 18 -3
~olla 6 2 14 7 18 -3
~olt> 5 10 8 2 12 -2 14 -4
~ome> 5 -2 8 2 9 -3 10 -2 11 -2 12 5 14 -4 15 -2 16 -2 17 -2 18 16
~omeb 11 2 12 -11 15 -2 16 13 17 -2 18 6
~omeo 3 9 5 -4 9 -2 11 -2 14 -3 15 14 16 2 17 -4 18 -2
~omes 1 -4 7 -2 9 2 11 5 16 4
~omet 0 6 2 -12 9 -2 10 -2 11 -2 13 -4 14 -3 15 -2 16 3 17 -2 18 27
~omin 1 3 7 5 9 -3 13 -2 14 2
~omme 2 2 5 2 6 9 7 -2 9 -2 10 -3 13 -2 14 -6 15 -3 16 -2 17 -2 18 12
~ommt 1 2 5 -2 6 -2 7 11 8 10 10 -2 11 -2 12 5 14 -5 15 -3 16 -3 17 -2 18 -3
~ond> 10 2
~one> 1 4 3 13 5 -4 6 4 8 4 9 -3 10 -3 11 -3 14 -5 15 9 16 -2 17 -5 18 -4
~ong> 11 -2 12 6 14 -2 16 7 18 2
~only 5 -4 7 -4 9 -5 10 3 11 12 12 4 18 -2
~onne 7 -4 16 14 18 -3
~onnt 17 8 18 -2
~onox 0 3
~onsi 13 4 14 -3 18 9
~ont> 8 -3 9 -2 10 -2 13 3 14 12 17 5 18 -6
~onta 3 -2 12 3 18 2
~onth 5 -5 12 5
~ony> 1 -2 5 9 11 -2 14 -2 16 9 18 -3
~ood> 6 -2 7 -5 11 -2 13 4 17 -2 18 14
~oof> 6 -2 11 -3 14 10 16 4 18 -3
~ook> 9 -2 10 -2 11 -2 14 -3 15 -3 16 -2 17 -2 18 20
~ooke 0 9 17 -4
~oom> 3 4 6 -2 8 -2 14 3 17 -2
~oor> 1 3 2 -3 5 4 8 4 9 -2 10 -2 11 -2 14 11 15 -6 18 -4
~oorb 2 2 14 4 15 7 18 -3
~oors 5 -2 7 -2 14 -5 15 18 16 -2 17 6 18 -6
~oose 9 3 11 3
~open 8 3 14 7 16 -4 18 -2
~oper 5 -5 8 -4 12 6 14 4
~opf> 6 -3 7 -8 9 10 14 3
~opfe 9 6
~opft 7 -3 9 6 11 3
~ople 12 2 16 3
~oppe 10 6 13 2 14 -2 18 -2
~ops> 7 -3 11 4 12 3 13 4 18 -2
~orde 6 -2 12 4
~ore> 1 11 5 -8 8 2 16 -4 18 6
~orge 6 4 14 -2 16 -4 18 7
~ork> 5 -6 7 -2 9 5 18 10
~orki 10 6 12 3 13 2 14 -2 18 -3
~orni 6 2 7 -4 9 10 11 2 14 -2 17 2 18 -2
~orpe 11 5
~orri 1 2 14 -2 16 3 17 7 18 -2
~ors> 5 -2 7 -2 10 -2 11 3 14 -5 15 18 16 -2 17 5 18 -7
~ort> 2 11 11 -3 18 -4
~ose> 8 -3 9 6 10 2 18 -3
~oss> 0 4 2 -3 5 -2 6 -2 8 4 9 -2 10 2 11 -2 14 12 15 5 16 -2 17 -2 18 -7
~osse 5 2 6 2
~ost> 5 3 10 2 14 2 15 4 18 -3
~othe 5 -2 11 3 12 2 17 3 18 -3
~oud> 13 6 14 -2 17 7 18 -3
~oudl 8 -5 17 6
~ough 3 -3 7 7 8 8 9 -3
~ould 4 -4 5 -2 9 -3 10 -4 11 -3 14 12 15 -2 16 -4 17 -3 18 20
~ound 1 2 5 4 12 -4 15 5 18 -2
~our> 1 -3 5 2 6 -2 10 2 11 -2 14 4 15 -6 18 9
~ours 1 -7 7 -5 16 7 17 12 18 -4
~ourt 3 7 16 -2 17 6 18 -7
~ouse 7 -2 14 -3 18 11
~out> 0 4 1 5 2 -2 5 2 6 -2 7 -3 10 -3 11 6 12 2 14 -9 15 13 16 -3 18 -5
~outs 3 16 18 -5
~ove> 5 -2 6 -2 7 2 9 -2 11 -2 12 3 13 5 14 -3 17 5
~oven 1 4 10 -3 11 -2 13 14 14 -2 18 -3
~over 5 -4 6 12 7 3 9 -5 10 2 11 -2 12 2 14 -3 16 2 17 -2 18 -3
~owel 7 2
~ower 2 20 7 -11 9 13 11 -2 14 -4 15 -2 16 -2 17 -2 18 -5
~owin 0 13 7 -4 9 -3 14 -2 16 5 18 -2
~own> 1 -2 2 17 5 -4 6 3 9 -2 10 -7 11 -2 12 7 14 6 15 -3 16 -3 17 -2 18 -4
~owns 1 3
~ows> 1 -2 11 5 12 5 13 3 15 -2 18 -2
~oxes 7 23 10 -2 14 -3 15 -2 16 -3 18 -3
~oxid 0 3
~pain 14 7
~pane 6 5 14 -3
~park 5 -2 7 2 9 -5 10 19 11 -3 12 -2 13 -2 15 3 16 -3 17 -5 18 6
~part 3 -3 5 -2 7 2 8 2 9 -2 18 4
~path 16 5
~pay> 7 -2 14 -2 15 -2 18 15
~pboa 14 3
~ped> 4 7 7 -2 10 4 11 -2 13 2 14 -2 18 -4
~pen> 6 -2 8 2 9 -2 14 9 16 -4 17 -2 18 -2
~penh 1 9 6 -2 16 3 18 -2
~pens 6 5
~peop 12 2 16 3
~per> 5 -4 7 -2 11 4 12 4 14 2
~perl 8 -4 14 4
~perr 9 -2 14 -2 15 21 18 -7
~pers 4 3
~pfen 6 3 9 6 18 -2
~pft> 7 -3 9 6 11 3
~piel 17 5
~piep 13 4
~ping 6 4 7 3 9 2 14 -4 17 6 18 -3
~pipe 0 9 7 3 9 6 14 -2 17 -3 18 -3
~plac 2 -4 9 5 14 5 18 -3
~plat 6 9 7 2 9 -2 14 -4 16 -2 18 2
~play 12 6 13 4 18 -3
~ple> 12 2 16 3 17 2
~plea 2 -2 4 -5 7 -4 8 -3 9 3 11 -2 12 -2 14 -2 18 20
~plug 9 4
~pons 13 4 14 -3 18 9
~pour 9 2
~powe 2 24 9 -2 10 2 11 -2 14 -4 15 -2 16 -2 17 -2 18 -5
~pped 4 7 7 -2 10 4 11 -2 13 2 14 -2 18 -3
~ppen 1 10 6 2 9 -3 10 -2 11 -2 14 -2 15 -2 17 -2 18 7
~ppin 6 5 7 3 9 3 14 -4
~ppt> 1 2 14 6 18 -2
~pram 2 -2 6 13 9 -2 14 -6 15 6 16 -2
~prea 7 2
~pres 5 5 7 -3 9 5 12 -3
~prit 7 -7 9 9
~prob 7 -3 10 -2 11 -2 14 -4 15 -2 16 -2 18 21
~prop 5 -5 8 -3 12 6 14 4
~prun 6 -3 10 -5 12 3 13 5 14 13 18 -4
~psed 6 2 14 7 18 -3
~psta 2 -3 3 2 7 2 17 9 18 -2
~pudd 7 -2 11 -4 14 -2 16 12
~pule 9 -2 13 4
~pulk 9 8 18 -2
~pulm 13 3
~push 8 12 14 -2 18 -3
~put> 4 -6 5 -2 7 -2 9 2 12 5 16 -2 18 12
~putt 9 -2 15 -3 18 12
~putz 6 3 14 3
~qual 1 5 13 -2 16 -2
~rack 1 2 2 -2 6 2 9 3 11 2 14 5 16 -2 18 -3
~rad> 11 3 15 6
~radi 0 -2 7 3 9 -2 11 18 14 -2 16 -6 18 -3
~rage 6 5 7 3 9 -3 10 5 11 -3 14 2 15 -2 16 5 18 -4
~rail 4 -2 14 19 18 -3
~rain 11 -3 13 3 14 4 15 -2 16 4 18 -2
~ram> 6 14 14 -5 15 -2 16 -2 18 4
~ramp 17 2
~ranc 2 -2 6 12 8 -7 9 -2 14 7 15 -3 16 7 17 -2 18 -3
~rand 1 -3 14 7 15 6 16 -2 18 2
~rang 1 3 3 2 15 8 18 -2
~rank 7 -2 13 9 14 5 16 -2
~rann 10 4
~rau> 3 2 12 3 17 -2 18 -2
~rauc 1 4 5 -2 7 5 9 -2 10 -3 11 5 12 -2 14 -3 15 7 17 -2 18 -4
~raum 1 3 10 7 12 -6 16 6 18 -2
~raus 5 7 8 4 9 -2 10 2 11 -2 12 -3 14 -4 18 6
~rbox 14 3 15 2
~rch> 2 9 6 3 13 -4 14 -3 16 -2 18 4
~rchg 6 5 10 3 14 -2
~rdac 6 15 14 -6 16 -2
~rde> 3 3 8 5 14 -2 15 -3 16 10 18 -4
~rden 2 -2 4 -2 5 -2 6 -2 7 -2 8 -2 9 2 12 -2 13 -2 14 16 16 -4 17 11 18 -4
~rder 12 5
~rdge 0 8 5 -2 12 3 18 -4
~rds> 14 5
~reac 5 19 6 -2 8 3 14 -3 15 -2 16 -2 17 -3 18 -5
~read 7 2 12 2
~reak 3 11 5 -5 6 7 9 -2 10 -2 11 -2 12 4 14 2 17 -2 18 -4
~ream 5 6 12 -4 16 -2
~reat 1 6 3 5 4 8 14 -2 16 -2 17 -2 18 -2
~rech 15 4 18 5
~red> 1 -2 3 2 12 3 18 2
~ree> 10 -4 11 -3 14 11
~reet 7 -2 8 23 14 -7 15 -2 18 -3
~regn 6 4
~rehe 11 6 18 -2
~rein 12 -2 16 3
~ren> 1 2 3 -2 11 -2 12 2 14 -2 15 3 17 5
~renn 1 5 9 -2 11 21 13 -2 14 -3 15 -2 16 -3 17 -2 18 -6
~repa 9 2 12 2 18 -2
~repl 2 -4 7 -2 9 7 14 4
~repp 1 8 6 2 9 -2 16 2 18 -2
~res> 1 2 2 2 5 4 7 -2 11 -6 12 -2 14 3 16 7
~resp 13 4 14 -3 18 9
~ress 5 4 7 -2 9 5 12 -3 16 2 18 -2
~rett 16 4
~rew> 6 12 14 -3 16 6 18 -3
~rfal 7 4 9 -3 18 3
~rflo 7 -2 16 6
~rgen 6 3 14 -3 16 -4 18 14
~rhah 7 2 9 -2
~rich 6 -2 7 -7 9 6 14 20 15 -2 18 -6
~rici 2 -2 10 6 14 -2 18 8
~rida 18 2
~ridg 9 -3 13 8
~rido 1 2 14 -2 16 3 17 7 18 -2
~riec 0 4 1 -2 2 2 9 3
~rief 14 2 15 6
~rier 13 4 18 -2
~rill 9 -2 10 -2 11 -2 14 -4 15 -2 16 2 17 2 18 14
~rin> 0 6 3 -3 17 3 18 -2
~ring 0 -2 5 -2 9 -3 10 4 11 7 12 -2 14 -5 15 13 16 -2
~ripp 7 4 9 4
~rips 7 -2 9 8 10 9 13 -5 18 -2
~riss 8 5 9 -2 14 7 15 -3 18 -2
~ritt 0 7 3 10 14 -2 15 -2
~ritz 7 -7 9 9
~rive 7 2 9 -3 10 -2 11 -2 14 25 15 -3 16 -3 17 -2 18 -5
~rkin 10 5 12 3 13 2 14 -3
~rks> 16 -2 17 6
~rlet 18 11
~rly> 4 -5 6 6 8 -4 14 2 18 4
~rme> 11 9 18 -2
~rmin 3 -2 18 11
~rne> 10 10 18 -2
~rnin 7 -3 9 8 18 -2
~rnt> 2 -2 10 4
~roch 4 15 6 2 9 8 10 -3 11 -2 14 -8 16 -3 17 -2 18 2
~rock 1 2 6 5 7 -2 13 4
~roff 6 3 15 6
~rohr 9 8 10 5 14 -2 18 -2
~roht 3 12 14 -2 18 -2
~roke 1 -2 2 -2 4 3 5 4 6 -2 7 3 8 -7 9 -4 12 -2 13 -2 14 7 15 -4 16 5 17 -2 18 6
~roll 1 14 14 -6
~rom> 2 3 6 -2 7 4 9 -3 14 -3 16 2 17 2 18 2
~rong 11 -2 12 6 14 -2 16 7 18 2
~ront 8 -4 14 7 15 2 17 9 18 -5
~roof 6 -2 11 -3 14 10 16 4 18 -3
~room 3 4 6 -2 8 -2 14 3 17 -2
~rop> 17 2
~rope 5 -5 8 -4 12 6 14 4
~ropf 7 -3 9 2 11 4
~ropp 6 2 7 -3 9 3
~ross 2 -4 6 2 10 5
~roug 7 8 9 -4
~roun 5 4 12 -4 15 7 18 -2
~rown 2 3 7 -2 9 2
~rper 11 5
~rpet 3 -2 16 2 17 3
~rrad 1 2 10 -2 14 6 15 5 18 -2
~rrid 1 2 14 -2 16 3 17 7 18 -2
~rrt> 9 -2 10 -2 11 -2 14 4 15 21 16 -2 17 -2 18 -8
~rry> 5 3 12 -2
~rsch 15 2
~rson 4 3
~rst> 7 6 9 -2 11 -3 14 -3 18 11
~rstu 12 11 16 -2 18 -2
~rtur 5 6 8 -4 14 3
~rty> 3 -3 11 -2 13 3 14 6 16 -3 18 3
~ruck 7 6 9 -6 10 -2 11 -4 14 -6 15 -3 16 -2 17 17 18 6
~ruhe 9 -2 10 -2 11 -2 14 -2 15 -2 17 11 18 9
~run> 7 2 12 2
~rung 1 -3 2 2 6 -3 9 -2 10 2 11 4 12 2 13 3 15 -2 16 -2 17 7 18 -4
~runn 17 6
~runs 7 -2 9 2
~runt 6 7 7 14 14 -5 16 -2 18 -4
~rust 14 8 18 -2
~rvic 11 3 12 2 18 2
~rwel 1 -8 16 9
~ryer 1 2 13 4
~rywh 4 2 9 -2 16 9 18 -2
~rzt> 4 4 6 2 18 -3
~sade 6 2
~safe 18 3
~sam> 9 2 12 3
~samm 4 18 9 -3 10 -2 11 -2 14 -5 15 -2 18 5
~says 3 14 11 -3 18 -6
~sban 3 -10 18 11
~sch> 2 2 14 10 18 -2
~scha 1 -4 2 2 10 8 18 3
~schb 7 -2 9 21 14 -4 15 -2 18 -3
~sche 1 -2 5 4 7 5 8 2 9 -4 14 -4 15 9 16 -2 18 -2
~schi 13 10 15 4 17 -2 18 -4
~schk 7 -7 9 9 13 4
~schl 3 -2 6 -2 7 -2 8 10 9 -2 10 -2 11 -2 15 5 16 -2 17 3
~schm 2 2 13 5 17 -2
~schn 5 -2 10 -2 11 -2 14 6 15 -2 16 5
~scho 0 5 5 -2 7 2 9 -3 10 -2 11 -2 12 2 14 -3 15 -2 16 -2 18 12
~schr 3 2 5 -2 7 -2 13 8 14 4 17 2 18 -3
~scht 7 -2 9 7 11 -2 12 2 14 2 15 2 17 -2 18 -4
~schu 1 3
~schw 0 4 1 3 2 -2 10 -2 11 -3 14 20 15 -2 16 -2 17 -2 18 -8
~scre 5 6 6 11 12 -4 14 -2 16 -2 18 -2
~sed> 6 13 14 2 16 -2 18 -4
~see> 1 4 9 -2 10 -2 11 -2 14 -4 15 -2 16 -3 18 20
~sehe 1 3 16 -2 17 2
~sehr 12 3
~sein 3 3 6 5 12 3 14 -2 16 -2 17 -2
~seit 5 2 12 3 18 -2
~sel> 8 14 10 -2 14 -3 15 8 18 -5
~self 9 -2 15 24 18 -12
~seme 1 2 12 5
~sen> 6 3 8 9 12 2 14 -5 15 -2 16 -2 18 -2
~ser> 7 4 9 9 10 -2 11 8 14 -3 15 -2 16 -2 18 -6
~sere 10 2
~serh 7 2 9 -2
~serv 4 -7 11 3 18 10
~sger 8 6 15 -2
~she> 4 15 17 -2 18 -4
~shed 6 -2 8 3 11 -2 14 -3 15 22 18 -7
~sher 1 -3 9 -2 13 12 14 -3 15 15 18 -8
~shin 2 9 7 3 9 -5
~shoc 18 6
~shou 9 -2 14 -2 15 -2 16 -3 17 9 18 9
~show 7 -12 9 15 11 2 12 4 13 3 14 -2 15 -2 18 -2
~shut 5 3 14 4 17 9 18 -5
~shwa 13 8
~sich 0 4 1 -2 6 8 9 4 11 2 14 -2 15 -2 16 -3 18 -6
~side 3 12 5 2 7 -6 9 7 14 -2 18 -4
~sie> 0 4 1 -2 3 2 4 4 17 -2 18 -3
~sieh 1 13 16 -4 18 -2
~sin> 7 2 9 3
~sinc 7 -2 9 9 18 -2
~sind 7 -2 14 -2 18 13
~sing 0 9 5 4 7 3 9 -4 12 -3 13 -4 18 -2
~sink 7 3
~sitz 5 2 12 -2
~sive 13 4 14 -3 18 9
~skas 2 3
~slam 10 -2 14 5 15 -3 17 9 18 -3
~slow 12 4
~smal 9 2 11 -4 14 8
~smel 0 2 11 2 13 2 16 5 18 -3
~smok 1 2 12 -2 13 -2 14 -2 15 13 16 7 17 -3 18 -4
~snt> 9 2 11 -3 12 5 13 9 14 -2 15 3 16 -2 18 -5
~soak 7 2
~sock 10 10 18 -2
~some 0 3 2 -8 3 6 4 -2 5 -3 6 -2 7 -2 9 -3 10 -2 11 -2 12 -6 13 -3 14 -5 15 7 16 11 17 -5 18 16
~son> 4 3 11 5 18 -2
~spar 15 2
~sper 9 -2 14 -2 15 21 18 -7
~spie 5 -7 12 10 17 4
~spon 13 4 14 -3 18 9
~spre 7 2 9 -2 15 4
~spri 7 -7 9 9 11 2
~spru 6 -3 7 3 9 -4 12 3 13 4 18 4
~spul 9 8 13 5 14 -2 18 -3
~ssad 6 2
~ssch 1 4
~sse> 2 9 13 -4 14 4 17 5 18 -4
~ssel 8 14 9 -2 10 -2 14 -3 15 9 18 -5
~ssen 6 5 8 10 12 2 14 -6 15 -2 16 -2 18 -2
~sser 7 4 9 11 10 -2 11 6 14 -3 15 -2 16 -2 17 -2 18 -6
~ssin 0 10 5 5 12 -3 13 -4
~sst> 1 7 5 -2 6 8 8 -2 9 -2 10 -2 11 4 15 -3 16 -4 17 -3 18 2
~sste 9 -2 11 4 14 16 15 -2 17 -2 18 -5
~ssur 7 -3 9 6
~stai 2 -2 3 6 4 -4 6 7 7 3 9 -3 11 -2 14 -3 16 3 17 2 18 -5
~stal 15 4
~stan 4 -2 14 5 17 6
~star 13 3 17 7 18 -2
~stat 2 -6 11 11 14 -2 18 4
~ste> 9 -2 10 -2 11 4 14 15 15 -2 16 -2 18 -5
~stec 2 3 10 5
~steh 7 6 12 3 18 -2
~stei 1 4 2 -2 14 -3 18 5
~stel 9 -2 14 15 15 -2 16 -2
~sten 1 -2 2 3 9 5 10 -2 15 4 18 -3
~ster 1 3 4 17 6 2 7 2 9 -4 14 3 15 -2 18 -12
~stic 12 3 15 3 18 -2
~stif 15 2
~stil 2 2 3 2 7 -2 14 -2 18 8
~stin 12 -2 16 13 18 -3
~stoc 5 -3 7 -3 10 20 12 4 14 -3 15 -2 16 -4 18 -5
~stop 7 2 9 3 10 4 13 5 14 -3 18 -3
~stor 1 14 2 -2 9 -2 10 -2 11 5 14 -2 16 -5 17 7 18 -6
~stov 11 -2 13 9
~stra 3 2 15 8 18 -2
~stre 7 -2 8 20 9 2 14 -5 15 -2 18 -3
~stri 6 -3 9 -2 14 25 15 -2 16 -2 18 -7
~stro 0 2 2 2 7 -2 9 -3 10 4 16 6
~stuc 14 2
~stuh 12 11 16 -2 18 -2
~stun 1 2 4 12 14 -2 15 -3 16 -2 17 8 18 -5
~stur 6 2 8 5 9 -2 14 5 16 -2 17 -2 18 3
~supp 7 -3 18 11
~sure 1 -2 7 -4 9 5 18 4
~swer 5 3 12 -3
~szah 18 5
~tack 4 -3 14 7 18 3
~tag> 0 6 12 2 17 5 18 -3
~tage 5 6
~tain 1 3 6 -2 7 4 9 -2 10 -2 11 -2 14 16 15 -2 17 -2 18 -7
~tair 2 -2 3 7 4 -4 6 7 7 3 9 -3 10 2 11 -2 14 -3 16 2 17 2 18 -5
~take 9 5 10 -5 13 3 14 12 18 -7
~tall 15 4
~tand 4 -2 14 6
~tap> 2 8 7 -2 9 12 11 -2 13 -5 18 -3
~tark 17 2
~tart 13 3 17 7 18 -2
~taus 7 -2 9 10 10 3 14 -3 18 -2
~tch> 7 -6 9 -2 10 20 15 -2 16 -2 17 6 18 -6
~tche 3 -2 5 -3 7 2 10 -2 11 -2 12 6 15 -2 16 -4 17 -2 18 14
~teck 2 3 10 5
~tect 15 6 18 -2
~ted> 5 17 14 -5 15 -2 16 -3 17 -3 18 3
~teht 1 2 7 6 12 3 18 -2
~tein 6 2 14 -2 18 6
~tell 4 -4 9 -2 14 13 15 -2 16 -2 18 5
~ten> 0 2 1 -4 6 4 7 -2 8 5 10 -2 11 -2 13 -2 15 -3 18 4
~teni 3 7 14 -2
~tens 14 -2 15 7
~ter> 4 5 7 7 9 5 11 3 15 -3 16 -3 17 -2 18 -7
~terb 14 3 15 2
~term 3 -2 18 11
~tern 2 -5 7 3 9 -3 10 5 17 2
~tert 1 5
~tery 15 8
~tes> 2 9 6 2 9 7 11 -2 13 -5 14 4 15 -2 16 -2 18 -6
~test 14 -2 15 6 18 6
~tet> 7 2 11 5 14 -2
~than 1 -2 14 -3 15 -3 18 21
~that 4 -7 18 8
~the> 14 4 15 -2 18 -3
~ther 1 2 5 2 7 -2 9 2 11 3 16 3 18 -4
~thic 1 2
~thin 0 5 1 6 2 -9 4 3 6 -2 7 -2 9 -3 10 -2 13 -4 14 -3 15 -2 18 18
~this 5 4 9 10 11 -3 12 -2 14 -2 18 -2
~thou 3 -3 18 3
~thre 3 6 11 -3 14 -3 16 5 17 -2 18 3
~thro 3 8 4 9 6 -3 7 4 9 -3 10 3 11 -2 14 2 15 -2 16 -2 17 -2 18 -6
~tief 7 19 9 -3 10 -2 16 -2 18 -2
~tiff 15 2
~tig> 12 2
~til> 6 -2 9 -2 14 -2 17 3 18 11
~tile 6 -11 14 18
~till 2 2 3 2 7 -2 14 -2 18 8
~time 7 7 11 -2 18 3
~ting 2 -2 3 6 5 -2 6 -2 7 -2 9 -4 10 -3 11 8 12 -2 13 -2 14 -2 15 5 17 11 18 -4
~tink 12 -2 16 13 18 -3
~tion 7 -2 10 11 12 2 18 -7
~tle> 10 9 12 2 13 -3
~tly> 9 2 11 3
~tock 5 -3 7 -3 10 20 12 4 14 -3 15 -2 16 -4 18 -5
~toil 7 2 9 12 14 -2 18 -2
~ton> 10 -3 12 5
~tonn 7 -4 16 14 18 -3
~too> 11 4
~top> 1 3 7 2
~topf 6 -3 9 4 14 3
~topp 9 -2 10 7 13 2 14 -2 18 -2
~tops 12 3 13 5
~tor> 9 -3 10 -3 11 10 12 6 14 2 16 -6 17 -2 18 2
~tore 1 16 16 -5 18 -3
~tors 11 5 15 2 18 -2
~tove 11 -2 13 9
~towe 7 2
~tran 2 -2 3 2 6 11 8 -7 9 -2 10 8 11 -2 14 5 16 5 17 -2 18 -7
~trap 7 -2 9 2
~tree 7 -2 8 20 10 -5 14 3 15 -2 16 -2 17 -2 18 -3
~trep 1 8 6 2 9 -2 16 2 18 -2
~tric 6 -3 9 -2 10 3 14 19 15 -2 16 -2 17 -2
~troc 1 2 13 5
~trom 0 2 2 2 7 -2 9 -2 10 5
~tron 16 9 18 -2
~trop 7 -3 9 2 11 4
~tsch 12 2 14 5 16 -2
~tsid 3 16 18 -5
~ttac 4 -3 14 7 18 3
~tte> 0 4 1 -2 5 -2 9 2 11 7 12 -3 14 -3 17 -2 18 2
~tten 6 6 7 -2 9 -2 10 -2 14 6 15 -2 16 4
~tter 6 -2 9 11 10 -2 11 -2 14 12 15 5 16 -3 18 -6
~ttin 10 -2 11 -3 14 -3 15 -2 16 8 17 -2 18 10
~ttle 8 -7 10 7 12 2 13 -3 14 -2 16 11
~tton 10 -4 12 7
~tuck 14 2
~tuhl 12 11 16 -2 18 -2
~tund 1 3 15 -2 17 9 18 -2
~tung 0 4 4 10 7 -6 9 8 18 -4
~tur> 3 4 5 3 6 -2 9 -2 11 -2 14 10 15 -2 16 -2 17 -3
~ture 3 -2 14 -2 16 7 17 7 18 -3
~turn 2 2 7 9 9 -3 10 -2
~turz 6 7 14 -2
~twas 15 7 18 -2
~two> 3 12 5 2 6 -3 11 -2 16 -2 17 -2 18 -2
~tze> 12 2
~tzt> 2 4 6 -3 7 -3 9 5 10 -2 18 7
~tzte 1 -7 14 8 18 4
~ualm 1 5 13 -2 16 -2
~uber 6 5 9 -2 16 2
~uch> 1 3 18 2
~uche 4 2 7 2 15 3
~uchm 15 10 18 -3
~ucht 1 -5 7 7 9 -2 10 6 11 9 15 -2 18 -4
~uck> 9 2 14 2
~ucke 0 -2 7 8 9 -4 11 4 14 -2
~uddl 7 -2 11 -4 14 -2 16 12
~udly 8 -5 17 6
~uen> 18 12
~uer> 1 2
~ufen 14 -3 15 13 18 -5
~ufge 5 -2 8 2 12 5 16 -2
~uft> 0 -2 11 2 15 3 18 -3
~ufzu 10 2 12 13 14 -2 18 -4
~uge> 6 2 9 -2 10 -2 11 -2 14 22 15 -2 18 -7
~ugen 1 13 16 -4 17 3 18 -2
~ugh> 3 -3 7 7 8 8 9 -3
~ught 1 6 18 -3
~uhl> 12 11 16 -2 18 -2
~uhls 13 11 18 -2
~uhr> 7 -2 9 10 14 -3 16 -4 18 7
~uild 0 12 1 -3 7 -6 8 2 9 2 11 -2 14 -2 17 4
~ulb> 2 -2 10 6
~uld> 4 -4 5 -2 9 -3 10 -4 11 -3 14 13 15 -2 16 -3 17 -3 18 21
~ulka 9 8 18 -2
~ull> 6 -2 7 -7 9 -2 10 -2 14 15 15 -2 16 3 17 7 18 -5
~ulma 13 3
~ult> 1 3 9 3 15 -3
~umge 1 2 14 6 18 -2
~umme 0 7 11 -2 18 3
~ummt 2 2 13 3 15 2
~umpe 16 11 18 -2
~ums> 9 -2 10 27 14 -6 15 -8 18 -3
~und> 3 3 6 3 7 3 9 -2 10 -2 14 -4 18 -2
~unde 6 7 7 3 9 -6 10 -3 11 12 12 -2 14 -7 15 -4 16 13 17 3 18 -9
~undi 1 2 9 2 11 -2 15 -3 17 -2 18 12
~undr 13 6
~ung> 1 -3 2 -2 4 3 6 -3 7 -2 9 -2 10 6 11 13 12 -2 14 -6 15 -5 16 -3 18 5
~unge 7 -8 9 9 10 2 12 3
~ungs 2 2 8 3
~unke 5 -2 7 -3 10 22 14 -2 16 -4 18 -4
~unkt 2 3 10 2 13 2
~unni 17 6
~unre 13 4 14 -3 18 9
~uns> 5 2 7 5 12 -2 14 -3 17 8 18 -5
~unse 10 2
~unte 6 5 7 10 8 9 10 -2 14 -5 15 -3 16 -3 18 -6
~unti 2 -4 6 -2 10 4 14 -2 17 3 18 11
~upbo 14 3
~uppl 7 -3 18 11
~upst 2 -3 3 2 7 2 17 9 18 -2
~urch 1 2 2 7 6 6 10 2 13 -4 14 -4 16 -2 18 -2
~urde 3 3 8 5 14 -2 15 -3 16 10 18 -4
~ure> 7 -2 9 4 14 -2 16 6 18 -2
~urge 18 10
~urin 16 2
~urn> 2 2 7 10 9 -2 10 -2
~urni 1 2 14 -2 16 6 18 -2
~urnt 2 -2 10 4
~urs> 1 -7 7 -5 16 7 17 12 18 -4
~urst 7 7 11 -3
~urzt 6 2 10 2
~usba 3 -10 18 11
~usch 9 12 10 2 11 -2 14 -3 15 3 18 -3
~use> 7 -2 10 7 13 -5 14 -3 15 -2 16 -4 18 15
~usge 8 3 9 -2 14 -3 15 18 16 -2 18 -7
~ush> 8 11 9 6 14 -2 18 -4
~uss> 2 2 7 -3 9 15 11 -2 12 2 14 3 15 -2 16 -3 17 -2 18 -5
~usse 6 2 8 11 9 -2 11 -2 12 2 14 -4 15 7 16 -2 18 -5
~usst 9 -2 11 4 14 16 15 -2 17 -2 18 -5
~ust> 6 9 9 -2 11 4 14 2 15 -2 16 -5 18 -3
~ustu 6 -2 8 4 10 -2 14 9 17 -2 18 5
~ute> 6 3 9 -2 14 -3 17 4 18 7
~uten 0 6 5 3 6 3 9 -2 14 -2 18 -4
~utes 7 3
~utsi 3 16 18 -5
~utt> 9 -2 15 -3 16 -2 18 13
~utte 9 -2 14 18 15 -2 16 -2 18 -3
~utto 10 -4 12 7
~utz> 6 3 14 3
~utze 12 3
~valv 7 5
~vato 5 2 10 -2 12 11 18 -3
~ved> 4 -7 5 5 12 -4 18 8
~ven> 1 4 10 -3 11 -2 13 10 14 -2
~veni 6 -2 7 -2 9 3 17 2
~ver> 0 2 1 -2 2 5 6 12 7 5 9 -6 10 2 11 -3 13 -4 15 7 16 -2 17 -3 18 -6
~verb 1 -4 9 -2 11 -2 14 -2 15 -2 16 -2 18 21
~verd 4 3 15 5 18 -3
~vere 13 3
~verf 7 -2 16 6
~verl 14 -2 15 4 18 8
~verr 1 3
~vers 1 -2 9 5
~very 0 -2 1 4 4 -4 10 -2 11 -4 13 4 14 -3 15 -4 16 2 17 19 18 -6
~ves> 2 2 16 3
~vice 11 3 12 2 18 2
~viel 18 2
~ving 1 3 7 2 15 -2 18 4
~voll 16 9 18 -2
~vom> 1 -6 6 8 7 -2 10 9 14 -3 16 -2 18 3
~von> 6 2 14 -2 17 4 18 -2
~vor> 1 11 3 -2 10 3 16 -2 17 -2
~wack 6 -2 9 17 10 -2 14 5 15 -2 18 -4
~wake 17 11 18 -5
~walk 8 11 18 -3
~wall 6 -2 9 -2 14 8 16 8 18 -4
~walt 14 8 18 -3
~wand 3 -3 6 7 7 11 9 -2 10 -2 14 3 15 -2 16 -3 17 2 18 -5
~wann 11 2 12 3 14 -2 15 3 18 2
~want 18 5
~ward 8 -2 14 11 18 -3
~warm 9 -11 10 -2 11 29 13 4 14 -3 15 -2 16 -2 18 -5
~warz 1 4 2 -2 9 -2 10 -2 11 -2 14 22 15 -2 16 -2 18 -7
~was> 1 3 2 -4 4 7 5 -3 7 -2 10 -5 11 -4 12 5 15 5 16 -5 17 -2 18 6
~wasc 9 2 13 9 17 -2 18 -2
~wash 2 7 13 8 14 -2 18 -3
~wass 7 5 9 12 10 -2 11 7 14 -3 15 -2 16 -2 17 -2 18 -6
~wate 0 2 6 -2 7 8 9 11 10 -2 11 7 14 -3 15 -2 16 -2 17 -2 18 -6
~way> 6 14 9 -3 10 -3 11 -2 13 2 14 -2 15 -3 16 -2 17 -2 18 7
~week 9 4 11 -2 17 6 18 -2
~weg> 14 -2 16 -2 18 11
~wei> 5 6 9 2 10 2 18 -2
~weit 7 2 15 2
~well 1 -9 4 12 16 8 18 -3
~wenn 2 13 13 -4 18 -2
~wer> 1 -6 2 17 7 -10 9 12 11 -2 15 -2 16 -2 17 -2
~werd 2 -2 6 -2 7 -2 9 4 12 -2 13 -2 14 13 16 -3 17 14 18 -11
~were 14 -2 18 13
~wet> 7 -2 9 -2 10 -2 11 -2 14 25 15 -2 18 -7
~when 1 -2 2 6 4 -3 5 -2 9 2 10 9 11 -4 12 6 13 -7 15 6 16 -2 17 -3 18 -4
~wher 0 -2 9 -2 11 -2 16 7 18 6
~who> 7 -4 14 -3 16 -2 18 20
~whol 7 -6 9 8
~wied 11 3 14 -3 18 9
~wife 1 -2 4 13 17 -2 18 -4
~will 2 -2 3 12 9 5 10 -2 11 -2 12 3 14 -3 15 -2 16 -2 17 -2 18 2
~wind 0 4 1 9 6 3 9 -2 15 -2 18 -3
~wing 0 13 7 -4 9 -3 14 -2 16 5 18 -2
~wir> 5 2 6 -2 10 -2 11 -2 12 2 15 -2 18 11
~wird 0 2 5 -2 7 7 9 -2 10 -3 11 -2 13 3 14 -3 15 -2 16 -3 17 3 18 7
~wire 2 4
~wisc 5 6 16 2
~with 2 -2 5 -2 7 4 9 -3 12 3 17 6
~wnst 1 3
~woch 9 2 12 3 18 -2
~wohl 0 8 18 -2
~wohn 1 2 5 2 7 -2 8 7 9 -2 11 12 14 -6 15 -3 16 -2 18 -3
~wont 8 -2 11 2 13 5 14 10 16 -3 18 -3
~work 5 -6 7 -2 9 4 10 5 14 -3 16 -2 17 3 18 5
~wurd 3 3 8 5 14 -2 15 -3 16 10 18 -4
~xes> 7 23 10 -2 14 -3 15 -2 16 -3 18 -3
~yard 2 21 3 4 7 4 9 -3 10 -8 11 -2 14 -4 15 -2 16 -3 17 14 18 -11
~year 7 -5 14 3 18 7
~yell 0 16 7 -2 9 -3 18 -2
~yer> 1 2 13 4
~ying 4 2 5 -2 9 -3 14 -2 15 20 17 -3 18 -6
~you> 2 2 3 -3 8 3 14 -3 15 -2 16 -2 18 14
~ythi 1 11 4 -7
~ywhe 4 2 9 -2 16 9 18 -2
~zahl 1 -8 10 2 18 14
~zehn 6 -2 7 8 9 -3
~zeig 5 -7 11 7 12 7 13 3 18 -2
~zen> 7 -2 9 3 11 -2 13 4
~zieg 6 6 14 -2
~zieh 13 2 16 3
~zimm 6 3 8 -4 11 2 14 5
~zkor 11 5
~zug> 9 -2 10 -2 12 16 14 -2 18 -4
~zund 1 -3 9 -2 10 -2 11 25 13 3 14 -3 15 -2 16 -2 18 -7
~zung 0 -3 11 15 18 -3
~zwei 5 6 10 2 18 -2
~zwis 5 7
~zzy> 0 5 11 -2
~абус 12 4 16 -2
~абут 14 -2 16 9
~авар 9 15 11 -2 16 -2 18 -2
~ався 4 16 9 2 10 -2 12 2 14 -5 15 2 16 -2 18 -5
~адає 10 9 12 3 14 -2 18 -2
~аза> 7 2 9 -2
~азов 11 2
~азом 0 2
~азу> 9 4 11 -2
~аида 14 -2 16 -3 18 10
~аков 4 17 7 5 9 3 10 -2 11 -2 14 -3 15 -2 16 -2 18 -6
~акри 7 3 9 2 14 3 18 2
~ала> 1 -5 4 9 6 -2 14 2 16 4
~алас 10 4 13 5 14 -4
~алах 2 3
~але> 7 -3 9 2 11 4 18 -3
~ален 9 4 11 13 12 2 14 -2 16 -3 18 -5
~али> 3 7 5 -2 6 -2 7 -4 8 7 10 -2 11 -2 12 -2 14 -9 15 9 16 16 17 -4 18 -9
~алив 2 3
~алил 6 2
~алки 13 2 14 -2 16 9
~алко 4 10 6 -6 14 2 16 4 18 -2
~ало> 5 -4 6 2 7 9 9 -7 12 8
~альн 2 17 9 -4 14 -2 18 -3
~алюв 5 -4 6 -2 9 -2 12 6 14 -6 15 -2 16 21 18 -4
~алі> 9 3 10 2 11 -2
~аліз 6 11 9 -2 14 -4 15 -2 17 6 18 -2
~амав 9 4 12 4 14 -4 15 4
~амал 8 8 10 3 13 5 14 -7
~аман 6 -2 10 -2 14 18 15 -2 16 -2 18 -2
~амер 6 -3 13 4 15 6 18 -3
~ами> 3 -9 5 3 7 16 9 -4 10 -2 12 3 13 -2 14 -4 15 -2 16 -3 18 8
~амик 2 8 8 11 14 -7 18 -3
~амкн 8 4
~амок 5 2 8 5 9 -2 14 -3 15 8 18 -3
~ампа 10 14 12 -4 18 -2
~ампо 10 12 18 -3
~амін 10 5 12 3 16 -2 18 -3
~ана> 7 -4 9 5 10 -2 14 14 15 -2 16 -2 18 -3
~анг> 7 4 9 -3
~анку 3 -4 14 -2 17 17 18 -3
~ання 2 7 7 -3 9 7 16 -2 18 2
~анні 7 -8 9 11 10 2 14 5 18 -3
~ано> 0 15 7 -3 9 6 11 -7 13 6 14 -2 15 -2 18 -4
~анов 15 4
~анці 9 -3 10 -2 11 -2 14 -3 15 -2 16 -2 18 21
~анчи 14 -2 16 -3 18 10
~ані> 8 2
~апад 10 10 12 4 18 -4
~апал 11 7 13 2
~апах 9 4 14 -3 15 -2 16 13 18 -3
~арбу 8 -2 14 20 15 -2 18 -4
~арея 11 7 17 -3
~ареі 11 4
~арти 0 10 8 14 9 -3 10 -2 11 -5 14 -9 18 -3
~аряч 9 3 11 14 14 -2 16 -2 18 -3
~аска 11 -2 14 10 15 -2 18 5
~астр 5 6 18 -2
~ась> 6 2 9 8 10 2 13 4 14 2 15 -2 16 -2 18 -5
~ася> 1 4 13 -3
~атар 1 -3 11 9 15 4 17 -3
~ати> 0 3 1 7 6 -2 7 8 8 -2 9 -3 10 -2 11 -2 14 4 15 -2 16 -3
~атис 5 4
~аток 6 2
~атоп 14 2
~ату> 9 4 11 -2
~атчи 1 -4 10 2 15 5
~ать> 16 2 17 8 18 -2
~аті> 7 11 9 -3 14 -3
~ахне 1 2
~аход 10 4
~аху> 6 15 14 -5 18 -2
~ацює 11 2 12 4 18 -2
~ація 9 -2 14 -2 15 -3 17 6 18 9
~ачин 8 -6 12 2 14 7 18 6
~ашин 1 2 2 16 9 -5 10 -2 14 -2 15 -2 17 5 18 -3
~ашно 10 4
~ают> 9 7
~ають 1 -2 4 -2 5 -2 6 -2 9 -4 10 -3 11 -3 12 -3 13 -2 14 -2 15 4 16 2 17 33 18 -11
~аємо 7 30 9 -2 10 -2 14 -6 15 -2 16 -2 18 -6
~аєть 0 3 4 7 6 7 7 3 8 4 10 -2 14 -7 16 -2 17 -2 18 -6
~бабу 12 4 16 -2
~балк 4 10 6 -6 14 2 16 4 18 -2
~бата 1 -3 11 9 15 4 17 -3
~без> 8 2 9 9 18 -2
~бето 16 4
~били 2 10 3 8 8 3 9 -2 10 -3 14 -3 15 -2 17 -4 18 3
~бира 7 13 14 -3 18 -3
~бите 8 -2 16 6
~бна> 4 3 14 -2 18 11
~боил 11 3
~брат 5 4 16 4 18 -2
~брии 2 2
~бува 3 8 9 4 14 6 16 -2 17 -4 18 -5
~буди 9 3 11 -2 18 -2
~будь 18 8
~буся 12 4 16 -2
~буть 14 -2 16 9
~біля 0 3 6 -2 8 -2 9 -2 10 6 11 -2 12 -5 14 6 18 4
~вав> 5 -3 6 3 12 7 16 -3
~вал> 5 -3 14 12
~вали 3 7 6 15 7 -2 9 -2 10 -2 11 -2 14 -11 15 -2 16 17 17 -4 18 -7
~вало 7 10 9 -8
~валі 10 3
~ванн 7 -6 9 12 14 4 16 -2 18 -3
~варт 0 10 8 14 9 -3 10 -2 11 -5 14 -9 18 -3
~вати 8 -7 14 16
~вач> 9 6 14 -2
~вают 5 2 7 4 8 -2 9 -2 10 -2 11 -2 12 -3 15 -3 16 -3 17 24 18 -7
~ває> 7 -2 9 8 10 11 11 -3 13 3 14 -3 16 -2 18 -5
~ваєт 7 8 18 -2
~вели 18 4
~вере 8 -2 14 2 16 2
~верс 1 12 6 8 10 2 14 -3 16 -6 18 -5
~верх 5 5 9 -2 10 -2 11 -2 12 9 13 -2 14 -3 15 -3 16 -3 17 19 18 -10
~веря 5 -2 14 -6 15 24 17 -2 18 -5
~вері 5 3 8 7 9 -2 10 -2 14 9 15 -2 16 -3 17 -2
~весь 17 14 18 -3
~вече 10 5
~вечо 17 2
~вже> 5 3 7 4 9 -5 11 11 14 -4 15 -2 18 3
~виби 8 4 10 15 13 -2 14 -2 18 -4
~видк 4 3 14 -2 18 10
~вии> 1 -2 16 3
~виит 5 4
~вили 7 -4 9 5
~вими 10 10 18 -2
~вимк 7 -4 9 4 12 8 18 -2
~вино 7 10 9 -9
~випа 1 -2 4 25 6 -5 14 -6 18 -2
~виси 5 6 7 -2 9 3 18 -2
~вита 18 4
~вити 18 3
~витя 5 9 12 -5 13 9 18 -3
~вка> 7 -2 10 -2 11 -2 13 4 14 12 16 -2
~вклю 14 12 18 -4
~вмик 10 4 11 2 13 2
~вно> 9 3
~вноч 1 -2 10 3 17 8 18 -2
~вого 1 5 13 -3
~вода 7 6 9 8 14 -2 18 -3
~води 2 15 9 10 10 -2 11 5 13 -10 14 -3 15 -3 16 6 17 -2 18 -7
~воду 7 -5 9 14 11 -3 13 3 14 -2
~воді 1 11 9 -2 16 -5
~вона 3 5 4 4 17 -4
~ворі 1 -4 3 3 7 3 9 -3 10 2 11 -2 12 -2 13 -2 14 17 15 10 17 -3 18 -13
~впал 6 3
~вста 15 4
~всти 7 30 9 -2 10 -2 14 -6 15 -2 16 -2 18 -6
~всьо 9 5 11 -2
~вся> 4 15 10 -2 12 2 14 -2 16 -2 18 -5
~вход 6 2 10 3 15 2
~вхід 14 8
~від> 0 16 1 -3 2 16 4 -4 9 -2 11 -7 13 -9 14 -2 16 3 18 -3
~відк 5 2 12 -2 14 3 18 6
~відп 6 -3 9 2 10 -2 11 -2 14 3 15 -2 16 -3 18 17
~відр 7 17 14 -3 18 -4
~відч 1 2 14 3
~віді 18 5
~вік> 3 2
~вікн 1 13 4 7 9 -2 10 -2 15 -2 16 -2 18 -4
~він> 4 19 5 9 9 -2 10 -2 12 -8 14 -2 15 -2 16 -2 18 -5
~вірк 18 3
~вітл 1 -2 5 3 10 16 11 -2 12 -4 18 -3
~газ> 9 -2 11 -2 14 -2 18 15
~газо 0 2 16 2
~гано 0 14 7 -3 9 6 11 -7 13 6 14 -2 15 -2 18 -4
~гаря 9 3 11 14 14 -2 16 -2 18 -3
~гаєм 7 30 9 -2 10 -2 14 -6 15 -2 16 -2 18 -6
~гніт 5 10 12 -5
~гово 5 -2 9 6 12 6 18 -3
~годи 5 26 12 -11 18 -4
~голо 0 2 6 11 7 -2 9 2 11 -2 14 -4
~гори 5 6 10 4 13 5 14 -3 16 -2 18 -3
~горя 9 8 18 -2
~горі 1 6 10 9 13 -3 14 -2 16 -2 18 -2
~грож 3 3
~гріє 13 4
~гуде 12 3 13 3
~дами 7 5 9 -3 12 4 16 -2
~данч 14 -2 16 -3 18 10
~датч 1 -4 10 2 15 5
~дах> 7 6 9 -3 10 -2 15 -2 16 14 17 -2 18 -4
~даху 6 15 14 -5 18 -2
~дає> 9 4 10 7 12 2 14 -3 15 4 16 -3 18 -3
~даєт 0 6 4 13 9 -2 11 -2 14 -2 15 -2 18 -4
~двал 5 -2 14 8 15 -2 16 5 18 -3
~двер 1 -2 5 2 6 -2 7 -2 8 5 9 -2 10 -3 11 -2 14 3 15 10 16 -2 17 3 18 -3
~двор 1 -4 2 -2 3 3 6 -2 7 3 9 -4 11 -3 12 -2 13 -2 14 15 15 9 16 10 17 -3 18 -14
~деи> 14 -2 18 4
~день 1 -3 10 2 11 8 14 -3 15 -2 17 9 18 -6
~дере 18 7
~дзво 9 -2 11 -2 14 -2 15 10 18 6
~дим> 1 3 16 4
~диму 1 -2 15 5
~дина 3 6 18 -4
~динк 9 3 11 -3 16 2 18 -2
~дині 5 -4 12 6
~дисп 9 9 11 -2 12 6 18 -3
~дити 0 5 1 -2 3 2 4 4 12 2 14 -5 16 -3 17 -2 18 5
~дить 2 16 7 -8 9 9 10 2 12 -2 13 -10 14 -2 16 4 18 -2
~диха 0 4 1 10 4 4 16 -5 18 -2
~дка> 4 4 14 -2 18 10
~дкри 5 3 15 2
~длог 7 2 9 -2 14 4
~длоз 9 2
~дних 16 2
~дні> 9 -2 14 6 15 -2 16 -3 17 8 18 -3
~добр 2 2
~дом> 6 2 18 2
~доми 9 5 13 2 16 -2
~домо 15 8
~допо 3 2 4 2 5 2 9 6 12 -2 14 -2 16 -2 17 -2 18 3
~дорі 6 -2 7 2 9 -5 10 5 11 -2 14 -4 15 -2 16 20 18 -6
~дпал 6 -3 13 2 14 7
~дпов 9 4 16 -3 18 4
~друг 12 2
~дтік 9 3
~дуже 14 -4 17 5
~дуть 0 13 7 -3 9 26 10 -2 11 -12 14 -3 15 -2 16 -2 18 -6
~дчин 1 2 14 3 16 -2
~дъез 9 -3 10 2 11 -2 14 9 15 -2 16 11 18 -6
~дяку 14 -4 15 -2 18 19
~дять 5 -2 6 6 9 3 10 -3 12 5 14 6 15 -2 16 -4 18 -3
~дів> 1 15 9 -2 14 -3 18 -3
~дізд 6 -2 7 -2 8 6 10 -2 14 7 15 -2 16 2 18 -3
~діти 9 3
~еба> 8 -2 10 5 14 12 15 -2 18 -4
~ево> 6 2 14 4
~евір 18 2
~егор 10 9 18 -2
~един 5 -4 12 6
~едь> 6 12 11 2 14 -4
~еділ 7 -2 9 4 12 2
~ежа> 1 13 12 -2 18 -7
~ежит 2 13 10 -2 18 -2
~екри 7 5 9 -5
~ектр 2 2 10 11 18 -6
~елек 2 2 10 11 18 -6
~елик 18 4
~ель> 2 11 8 2 10 6 12 2 14 -3 16 -4 18 -3
~еля> 2 -4 6 5 9 -2 14 20 15 -2 16 -2 18 -6
~елі> 2 2 6 -2 7 11 16 3 18 -3
~емає 7 -2 9 10 10 6 11 9 12 -2 13 -2 14 -4 15 -3 16 -3 17 -2
~емон 6 -2 7 -8 9 4 12 2 14 9 15 -2 17 8 18 -5
~ене> 3 3 5 8 14 -3
~ении 4 2 9 -2 12 7 14 -4 15 17 16 -2 18 -9
~ення 7 -4 9 2 10 2 11 11 16 -2
~ено> 9 -2 11 -2 14 -3 15 -2 18 20
~ень> 1 -3 10 2 11 7 14 -3 15 -2 17 8 18 -6
~ені> 12 2 16 7
~епла 11 2
~епов 16 10 18 -3
~епри 0 6 4 -4 9 6 16 2
~ерди 12 -2 16 6
~ерев 18 8
~ерег 10 9 18 -2
~еред 5 -4 12 4 14 -2 18 13
~ерез 9 3
~ереи 8 -2 14 2 16 2
~ерек 7 5 9 -5
~ереп 16 10 18 -3
~ери> 14 8 16 9 18 -5
~ермі 9 2 18 7
~ерсі 1 12 6 8 10 2 14 -3 16 -6 18 -5
~ерха 5 6 18 -2
~ерху 5 -2 7 2 9 -2 10 -2 11 -2 12 3 15 -2 16 -3 17 23 18 -8
~ерях 5 -2 14 -6 15 24 17 -2 18 -5
~ері> 1 -2 5 3 7 -2 8 6 14 9 15 -2 16 -3 17 -2
~есь> 9 3 11 -3 17 13 18 -3
~етка 10 7
~етон 16 4
~етче 9 9 11 -2 12 6 18 -3
~етьо 10 2
~етіи 9 4 11 -2
~ече> 7 4 13 3
~ечер 10 5
~ечор 17 2
~жає> 5 -2 9 -2 10 8 12 16 14 -2 15 -2 16 -3 18 -4
~жден 9 9 11 10 14 -2 15 -2 18 -6
~жежа 1 13 12 -2 18 -7
~жежн 1 2 14 2 18 2
~жить 2 12 7 2 9 -2 10 -2 18 -2
~жна> 8 2 18 8
~жінк 4 2
~жіть 3 2 5 3 12 -2 17 -2 18 7
~закр 7 3 9 2 14 3 18 2
~зали 2 3 14 -2 16 3
~зами 2 8 8 11 14 -7 18 -3
~замк 8 4
~замо 5 2 8 5 9 -2 14 -3 15 9 18 -2
~замі 10 5 12 3 16 -2 18 -3
~запа 2 -2 5 -2 9 2 10 6 11 3 12 2 14 -4 16 9 17 -2 18 -5
~заст 5 6 18 -2
~зато 14 2
~захо 10 4
~заці 15 -2 17 7
~зачи 8 -6 12 2 14 7 18 6
~звер 7 2 9 -3 10 -2 11 -2 14 -4 15 -2 16 -2 17 24 18 -3
~звон 9 -2 11 -2 14 -2 15 10 18 6
~зду> 10 -2 14 13 16 -2 18 -2
~зді> 1 2 6 -2 7 -2 8 4 9 2 16 4 18 -2
~зетк 2 3 10 6
~злам 12 2 13 3 14 8 16 -3 18 -4
~злив 9 2 13 6 16 -3
~зміш 9 4
~зом> 0 2
~зроб 9 -3 10 -2 11 -2 14 -4 15 -3 16 -2 17 -2 18 28
~зупи 4 2
~зірв 6 2 7 6 8 2 9 -6 14 -2 18 2
~ибир 16 3
~ибра 5 4 16 4 18 -2
~иваю 5 3 7 2 12 -2 14 4
~иває 7 3 9 7 10 10 11 -3 13 2 14 -3 16 -2 18 -6
~ився 14 4
~игає 7 30 9 -2 10 -2 14 -6 15 -2 16 -2 18 -6
~идан 14 -2 16 -3 18 10
~иде> 1 3
~идка 4 3 14 -2 18 10
~идор 1 2 7 3 9 -4 10 8 18 -2
~ижде 9 2 11 11 14 -2 18 -4
~иити 5 4
~ика> 1 -3 7 -2 9 15 10 2 11 -3 12 -2 14 -8 16 6 17 5 18 -3
~икач 10 10 18 -2
~икаю 10 3 13 -2
~икає 8 9 10 2 11 2 13 3 14 -6
~ики> 3 -11 7 2 9 -2 18 18
~ила> 14 12 18 -3
~илас 6 2 9 10 18 -3
~илер 11 3
~или> 2 7 3 5 6 -2 7 -5 8 2 9 6 10 -3 11 -2 14 -3 15 -3 16 2 17 -3 18 7
~ило> 2 2
~ильн 10 3 13 6 16 -2 18 -3
~имає 6 5 8 6 10 7 12 -6 13 7 14 -2 15 -2 16 -2 18 -3
~имик 10 10 18 -2
~имкн 7 -4 9 4 12 8 18 -2
~имо> 1 2 5 3 6 -2 11 -2 12 4 14 -3 16 -2 18 5
~иму> 1 -2 15 5
~ина> 0 4 2 -2 3 4 4 3 9 6 10 -2 11 -2 13 8 14 -2 15 -2 16 -3 17 -2 18 -7
~ини> 2 16 5 4 9 -3 10 -2 11 -2 12 -2 13 -12 14 -4 15 -4 16 -2 17 4 18 12
~инку 9 3 11 -3 16 2 18 -2
~ино> 3 10 10 2 13 -2 17 -3 18 -5
~иною 7 10 9 -9
~ину> 2 2 3 6 5 19 12 -10 17 -5 18 -3
~иньк 14 3 15 4
~иняю 12 2 15 -2 18 7
~иняє 1 2 4 2 8 -7 14 11 16 -2 18 -2
~ині> 5 -4 7 -3 9 3 12 5
~ипал 1 -2 4 11 7 -4 9 4 14 -4
~ипає 4 -6 6 9
~ипит 0 5 14 3
~ирає 16 2
~ири> 1 2 17 2
~иру> 0 13 1 -2 8 11 9 -2 10 -2 11 -7 14 -5 15 2 18 -3
~исит 7 -2 9 4
~испе 9 9 11 -2 12 6 18 -3
~истя 16 5 18 -2
~ись> 5 3 6 18 14 -6 16 -2 18 -3
~ися> 5 9 7 -9 9 7 16 -2 18 -2
~ита> 6 2
~итан 18 5
~ите> 5 -2 6 -2 8 -2 9 4 10 -2 12 5 14 11 15 -2 16 3 18 -6
~ити> 10 3 12 2 14 -3 16 -5 18 4
~итин 0 6 1 -2 2 2 3 2 4 4 14 -4 17 -2 18 -2
~итка 6 -5 14 14 18 -2
~итов 2 4 7 -2
~иток 14 2
~ить> 2 11 7 -5 9 3 12 -2 13 -3 14 2 15 3 17 -2 18 -6
~итьс 5 -2 7 -7 9 6 12 4 13 8 18 -2
~иті> 1 4
~ихат 0 5 1 11 16 -5
~ичит 3 4 5 5 12 -2 15 -2 17 2 18 -2
~кату 6 2
~кач> 10 10 18 -2
~кают 9 -2 14 -10 15 -2 17 26 18 -3
~кає> 5 4 7 -2 9 6 14 -2 18 -2
~каєт 8 9 11 3 13 3 14 -7
~квар 0 10 8 14 9 -3 10 -2 11 -5 14 -9 18 -3
~квит 18 4
~кии> 9 8 18 2
~кло> 6 9 8 -2 14 -2 16 5 18 -2
~ключ 7 -2 9 5 10 -2 11 -2 14 7 15 10 16 -2 17 -2 18 -2
~кна> 1 14 4 8 14 -3 15 -2 16 -2 17 -3 18 -4
~кнен 12 9 18 -2
~кнут 8 4 9 -2 11 7 14 -2 18 4
~кови 7 6 9 5 18 -3
~коли 5 -2 7 -7 9 9 10 5 13 -3 14 -4 15 -3 16 -3 17 -2 18 14
~коло 0 8 4 -6
~ком> 3 -4 12 6 17 5 18 -2
~кона 4 17 6 -14 14 -3 16 6 18 3
~коні 1 2 6 -2 14 5
~кори 1 2 7 3 9 -4 10 8 18 -2
~коте 11 18 14 -2 18 -5
~кою> 5 3 7 4 9 -4
~кран 9 10 18 -2
~крив 5 2 7 4 12 -2 14 3
~крил 18 5
~крин 14 3 15 4
~крип 14 11 17 -4
~крит 7 4 9 -3
~крич 3 4 5 4 9 -2 12 -2 15 -2 17 9 18 -3
~кров 4 5 18 -2
~ктри 10 9 18 -5
~ктро 2 3 7 -2 10 3 18 -2
~кухн 6 -2 9 2 14 3
~кую> 14 -4 15 -2 18 19
~кімн 7 10 8 -4 9 -2 14 3
~лама 5 -2 8 5 12 3 13 3 14 4 16 -3 18 -4
~ламп 10 23 12 -4 14 -2 16 -2 18 -4
~лан> 1 -18 14 10 18 17
~ланг 7 4 9 -3
~ласк 18 9
~лась 6 2 9 8 10 2 13 4 14 2 15 -2 16 -2 18 -5
~лася 1 4 13 -3
~лати 18 2
~ледь 6 12 11 2 14 -4
~лежи 2 13 10 -2 18 -2
~лект 2 2 10 11 18 -6
~ленн 7 -2 9 -2 10 3 11 12 16 -2 18 -2
~лено 9 -2 14 -3 15 -2 18 18
~лива 2 2 7 3 9 -5 13 6
~лика 1 2 9 2
~лила 6 4
~лист 6 12 14 -4 16 3 18 -3
~лися 5 9 7 -2
~лита 6 2
~лити 6 16 13 3 14 -9 16 -2 18 -2
~литк 6 -5 14 14 18 -2
~лито 9 -2 10 -2 15 -2 16 20 18 -4
~лить 1 2
~литі 1 4
~лка> 6 -2 12 2 13 4
~лки> 14 -2 16 10 18 -2
~лкон 4 10 6 -6 14 2 16 4 18 -2
~ллєт 7 -5 9 5
~лова 0 2
~лові 4 2 6 6 18 -2
~лога 9 -2 14 4
~лодн 9 8
~лозі 9 2
~лок> 4 19 7 -3 9 2 14 -2 18 -4
~лонк 0 8 4 -6
~лопн 5 10 7 3 9 -4 14 -3 18 -2
~льни 10 3 13 6 18 -2
~льно 1 2 2 17 13 -11 18 -2
~льні 13 9 18 -2
~люва 5 -3 12 5 14 -7 15 -2 16 20 18 -4
~люде 14 -2 18 4
~люди 3 5 5 -2 6 6 10 -2 12 8 18 -5
~люч> 14 -2 15 15 18 -4
~лючи 9 6 11 -2 14 9 15 -2 16 -2
~лять 1 15 4 -2 14 3 16 -2 17 -3 18 -3
~лєть 7 -5 9 5
~ліза 6 11 9 -2 14 -4 15 -2 17 6 18 -2
~ліфт 5 17 9 -3 11 -2 12 18 13 -2 14 -4 15 -3 16 -4 17 -3 18 -6
~лічи 2 2 10 5
~мабу 14 -2 16 9
~мавс 9 4 12 4 14 -4 15 4
~маид 14 -2 16 -3 18 10
~мала 10 4 13 5 14 -4
~мато 6 2
~маши 1 2 2 16 9 -5 10 -2 14 -2 15 -2 17 5 18 -3
~має> 2 -2 5 -2 6 -2 7 -2 8 3 9 8 10 10 11 7 12 -6 13 3 14 -5 15 -4 16 -3 17 -3 18 -2
~маєт 6 7 14 -2
~мене 3 3 5 8 14 -3
~мерд 12 -2 16 6
~мерз 6 -3 9 -2 11 15 13 4 18 -3
~миик 7 6 9 -6 13 2
~мика 2 6 8 7 9 -2 10 10 14 -7 15 -2 17 -2 18 -5
~мить 1 2 11 8 17 -4
~мкне 12 9 18 -2
~мкну 7 -4 8 3 9 3 11 6 14 -2 18 3
~мнат 7 10 8 -4 9 -2 14 3
~мого 3 -4 12 4 17 6
~може 6 15 12 3 14 -6 16 -3 18 -3
~можн 4 -2 8 2 9 7 14 -2 15 -2 16 -2 18 6
~можу 5 4 7 4 9 -3
~можі 3 2 5 3 12 -2 17 -2 18 7
~мок> 5 2 8 5 9 -2 14 -3 15 9 18 -2
~мом> 2 6
~монт 6 -2 7 -8 9 4 12 2 14 9 15 -2 17 8 18 -5
~моро 6 -3 13 4
~мофо 15 8
~мпа> 10 14 12 -4 18 -2
~мпоч 10 12 18 -3
~між> 5 11 18 -3
~міни 10 5 12 3 16 -2 18 -3
~міно 9 2 18 7
~мітт 1 10 9 -2 14 -2 15 -2 16 13 18 -5
~мішу 9 4
~над> 6 6 9 7 14 -2 18 -2
~налі 15 -2 17 7
~нам> 0 15 7 -4 8 3 9 3 11 -7 14 -2 18 -2
~нами 14 -2 17 4
~напа 16 2 18 -2
~нас> 5 6 7 4 9 8 10 -2 12 -3 18 -3
~наті 7 11 9 -3 14 -3
~нах> 7 2
~неді 7 -2 9 4 12 2
~нема 7 -2 9 10 10 6 11 9 12 -2 13 -2 14 -4 15 -3 16 -3 17 -2
~немо 7 -8 9 6 11 14 18 -3
~нені 16 9 18 -3
~непр 0 6 4 -4 9 6 16 2
~нет> 5 -2 9 5 10 8 12 6 14 -2 16 -2 18 -3
~нии> 7 -2 10 -2 12 4 13 -2 14 5 15 12 17 -2 18 -10
~ник> 9 -2 10 5 11 -2 13 5 14 -4 15 15 16 -2 18 -9
~ника 9 -2 14 -2 16 14 18 -2
~нить 10 3 11 -2 15 10 18 -3
~них> 1 2 18 4
~нка> 4 2
~нку> 3 -2 9 3 11 -3 14 -3 17 14 18 -4
~ння> 2 5 6 -2 7 -6 9 7 11 8 14 -2 15 -2 17 -2
~нні> 7 -8 9 11 14 2
~нніи 10 2 14 5 18 -3
~нови 1 -3 4 -2 7 -4 9 2 11 -2 14 -3 15 -2 18 21
~ново 9 2 18 7
~ного 14 11 18 -4
~нок> 9 4 15 6
~ночі 1 -2 10 2 14 -5 15 -2 17 21 18 -3
~ною> 3 2 5 8 7 8 9 -8 14 -3 17 -2 18 -2
~ноі> 1 2 2 20 13 -13
~нсул 18 12
~нту> 7 -8 9 7 16 3
~нула 9 22 10 -2 13 -2 15 -2 18 -6
~нули 5 11 7 -4 9 4 14 -3 18 -2
~нуло 7 -4 9 5 12 3
~нуть 9 -2 11 7 18 5
~нчик 14 -2 16 -3 18 10
~ньки 9 6 14 -3 15 5 18 -2
~няют 12 2 15 -2 18 7
~няєт 4 2 8 -7 14 12
~ніи> 7 12 11 -2 12 2 14 2 15 -2 16 -2 18 -5
~ніта 7 4 9 9 18 -3
~ніть 5 7 9 -3 10 -2 11 -2 12 -6 14 -7 15 22 16 -2 17 -2 18 2
~ніхт 11 -2 14 -2 16 3 18 10
~нічи 1 12 8 4 14 -2 16 -6 18 -2
~обак 5 2 9 -2 10 -2 11 -2 12 -2 14 -2 15 -2 17 15 18 2
~обил 3 9 14 -2 17 -4 18 7
~обле 9 -3 10 -2 11 -2 14 8 15 -2 16 -2 17 -2 18 14
~обри 2 2
~ова> 14 4
~овер 1 9 5 4 6 5 11 -2 12 8 14 -3 15 2 16 -6 17 -2 18 -8
~овин 7 5 9 2 10 -2 11 -2 14 -4 15 -3 16 -2 17 -2 18 16
~овит 18 3
~овка 13 5
~овне 16 10 18 -3
~ово> 9 2 18 7
~овод 1 9 9 2 10 -2 15 -2 16 6 18 -3
~овор 5 -2 9 6 12 6 18 -3
~овто 0 6
~ову> 2 3 6 12 7 -2 9 3 10 -2 11 -2 14 -4 18 -2
~ові> 6 7
~овід 9 4 16 -3 18 6
~овік 3 2 4 2
~ога> 4 3 9 -2 14 4 18 -3
~оган 0 14 7 -3 9 6 11 -7 13 6 14 -2 15 -2 18 -4
~ого> 3 -3 5 -4 7 -3 10 -2 11 -2 12 5 14 7 15 -2 16 -3 17 2 18 8
~огро 3 3
~ода> 7 6 9 8 14 -2 18 -3
~одам 7 5 9 -3 12 4 16 -2
~одах 9 -2 14 2 15 -2 16 17 18 -4
~оди> 9 14 10 -2 11 8 14 -2 15 -2 18 -6
~одил 7 -2 13 8
~один 5 26 12 -11 18 -4
~одит 2 15 7 -8 9 8 10 3 12 2 13 -10 14 -3 15 -2 16 6 18 -4
~одні 11 2
~одом 6 2
~оду> 7 -5 9 12 11 -3 13 3 14 -2
~одъе 9 -3 10 2 11 -2 14 9 15 -2 16 11 18 -6
~одят 5 -2 6 5 9 2 12 8 14 6 15 -2 16 -5 17 -2 18 -4
~оді> 1 11 9 -2 16 -5
~оже> 5 2 6 16 12 3 14 -6 16 -3 18 -3
~ожеж 1 -5 12 -2 18 15
~ожна 8 2 18 8
~ожу> 5 3 7 4 9 -3
~ожіт 3 2 5 3 12 -2 17 -2 18 7
~озет 2 3 10 6
~озі> 10 -2 11 -2 14 25 15 -3 16 -3 17 -2 18 -6
~оиле 11 3
~оказ 11 4
~оли> 5 -2 7 -7 9 9 10 5 13 -3 14 -4 15 -3 16 -3 17 -2 18 14
~олов 0 2 4 2 6 10 11 -2 14 -3 18 -2
~олод 9 7 13 6 18 -2
~олон 0 8 4 -6
~омог 4 3 5 -2 9 9 12 3 18 -4
~омож 3 2 5 3 12 -2 17 -2 18 7
~омоф 15 8
~ому> 5 -4 6 12 9 2 11 -2 12 6 14 -3 16 -2 18 -4
~она> 3 3 4 19 6 -14 14 -2 16 5 17 -4 18 -2
~онит 15 11 18 -3
~онка 9 2
~онта 7 6 9 -2 14 11 18 -4
~онту 7 -8 9 7 12 3 16 3
~ону> 16 4
~оні> 1 2 6 -3 14 4 16 3 18 -2
~опал 9 -2 11 13 14 -3 16 8 17 -2 18 -4
~опле 7 -2 14 2 18 2
~опну 5 10 7 3 9 -4 14 -3 18 -2
~опом 3 2 4 3 5 2 9 3 12 -2 17 -2 18 4
~ора> 11 2 17 2
~ори> 9 -2 10 -2 11 -2 14 -3 15 -2 16 -2 18 18
~орид 1 2 7 3 9 -4 10 8 18 -2
~орит 1 -2 10 5 12 5 13 6 16 -2 18 -2
~орка 1 -7 9 -2 13 8 14 -2 16 11 18 -2
~орі> 1 -2 2 -2 3 2 6 -2 7 7 9 -6 10 8 11 -3 12 -2 13 -2 14 14 15 8 17 -3 18 -13
~оріл 1 6 10 10 13 -3 14 -2 16 -2 18 -2
~осим 11 -2 12 3 14 6 16 -3 18 4
~осип 6 -2 9 -3 10 -3 11 -2 14 -4 15 12 16 22 17 -2 18 -9
~оста 7 -4 9 10 16 -2
~осто 9 -3 10 -2 11 -2 14 8 15 -2 16 -2 18 11
~ості 10 3 13 -2
~ось> 1 9 3 -8 6 5 9 -2 10 -2 11 -2 12 2 14 -4 15 -2 16 6 17 -3 18 5
~отел 11 18 14 -2 18 -5
~оти> 14 2
~отрі 4 3 14 -2 18 10
~отуа 6 3
~отік 7 7 9 4 14 -3
~офар 8 -2 14 20 15 -2 18 -4
~офон 15 8
~охи> 14 3 15 6 18 -2
~оча> 18 8
~очка 10 7 18 -2
~очі> 1 -2 10 2 14 -5 15 -2 17 21 18 -3
~ошто 14 2 15 4
~ошу> 9 4 10 3
~ояк> 11 3
~оять 8 2
~оіть 5 7 7 -8 9 10 12 -2
~пав> 4 19 6 -15
~пада 10 9 12 3 14 -2 18 -3
~пала 2 2 4 9 6 -2 14 2 18 -2
~пале 9 -2 11 12 12 2 14 6 18 -5
~пали 7 -4 9 5
~палю 11 8 13 2
~парк 9 -2 10 -2 14 2 15 -3 18 16
~пах> 9 4 14 -3 15 -2 16 13 18 -3
~пахн 1 2
~пає> 2 2
~пере 2 6 4 -2 7 4 9 -5 10 2 11 -2 14 -3 15 -2 16 3 18 7
~петч 9 9 11 -2 12 6 18 -3
~пиня 4 2
~пить 0 5 14 3
~пла> 11 2
~плав 2 2 7 4
~план 1 -18 14 10 18 17
~плат 18 2
~плен 7 -2 14 2 18 2
~плит 1 2 6 -2 9 -2 13 3 14 9 18 -2
~плят 7 2 14 8 17 -4
~пнул 5 11 14 -3 18 -2
~пове 1 9 5 4 6 5 11 -2 12 8 14 -3 15 2 16 -6 17 -2 18 -8
~повн 7 2 9 -3 16 9 18 -2
~пові 9 4 16 -2 18 4
~пога 0 14 7 -3 9 6 11 -7 13 6 14 -2 15 -2 18 -4
~погр 3 12 17 -3 18 -3
~подъ 9 -3 10 2 11 -2 14 9 15 -2 16 11 18 -6
~поже 1 -5 12 -2 18 15
~пока 11 4 18 5
~помо 3 2 4 2 5 2 9 8 12 -2 14 -2 17 -2 18 2
~пост 7 -3 9 9 10 2 13 -2 16 -2
~потр 4 3 14 -2 18 10
~пофа 8 -2 14 20 15 -2 18 -4
~почк 10 12 18 -3
~пошт 14 2 15 4
~прал 2 17 9 -4 14 -2 18 -3
~прац 11 2 12 3 18 -2
~приб 6 -2 8 -2 14 -2 16 14 18 -3
~про> 9 6
~проб 9 5 10 12 14 -2 16 -3 18 -3
~пров 1 9 2 -2 6 2 10 -2 15 -2 16 5 18 -3
~прос 11 -2 12 3 14 3 15 11 16 -3
~прот 7 7 9 4 14 -3
~прош 9 4 10 3
~проі 12 8
~пуст 5 7 9 -3 10 -2 14 -4 15 -2 16 -2 18 14
~пів> 5 6 18 -2
~під> 6 5 7 20 9 -16 14 -2 17 2
~підв 5 -3 14 9 15 -2 16 5 18 -3
~підл 7 2 14 4
~підт 9 4
~піді 6 -2 7 -2 8 6 10 -2 14 7 15 -2 16 2 18 -3
~післ 7 -8 9 6 14 -2 16 2 18 12
~раді 11 3
~рако 7 6 9 5 18 -3
~ралк 13 2
~раль 1 2 2 18 9 -5 18 -3
~ран> 7 4 9 4 18 -2
~рана 7 -4 9 7
~ранк 3 -4 14 -2 17 17 18 -3
~ранн 18 5
~рати 5 3 6 -2 7 14 14 -4 16 2 18 -4
~рацю 11 2 12 3 18 -2
~рашн 10 4
~рбув 14 8
~рвав 6 4 14 -2
~рвал 7 10 9 -8
~рдит 12 -2 16 6
~реба 8 -2 10 5 14 12 15 -2 18 -4
~рево 6 2 14 4
~реві 18 2
~рего 10 9 18 -2
~реди 5 -4 12 6
~рез> 9 3
~реи> 8 -2 14 2 16 2
~рекр 7 5 9 -5
~ремо 6 -2 7 -8 9 4 12 2 14 9 15 -2 17 8 18 -5
~репо 16 10 18 -3
~реть 10 2
~реті 9 4 11 -2
~рея> 11 7 17 -3
~реі> 11 4
~ржав 7 -8 9 10
~риби 16 3
~рива 5 2 7 4 12 -2 14 3
~ридо 1 2 7 3 9 -4 10 8 18 -2
~рии> 2 2
~рила 14 13 18 -3
~рили 18 5
~рима 6 6 8 6 14 -7 15 -2 16 -2 17 11 18 -3
~ринь 14 3 15 4
~рити 7 4 9 -3
~рить 1 -2 10 2 13 6
~ричи 3 4 5 5 12 -2 15 -2 17 2 18 -2
~рка> 1 -7 8 -6 9 -2 10 -2 13 14 14 6 15 -2 16 9
~рмін 9 2 18 7
~роби 14 -2 18 12
~рово 1 9 7 -2 9 2 10 -2 15 -2 16 6 18 -4
~рожу 3 3
~розе 2 3 10 6
~ром> 6 3 10 4
~роси 11 -2 12 3 14 6 16 -3 18 4
~рост 14 -3 15 18 18 -7
~роту 6 3
~роті 7 7 9 4 14 -3
~рохи 14 3 15 6 18 -2
~рошу 9 4 10 3
~рсі> 1 12 6 8 10 2 14 -3 16 -6 18 -5
~ртир 0 10 8 14 9 -3 10 -2 11 -5 14 -9 18 -3
~руба 9 4
~руби 0 3 7 6 9 8 14 -2 15 -2 18 -4
~румо 2 6
~рху> 5 -2 7 2 9 -2 10 -2 11 -2 12 3 15 -2 16 -3 17 23 18 -8
~ряг> 5 2
~рять 17 9 18 -2
~рях> 5 -2 14 -6 15 24 17 -2 18 -5
~ряче 9 12 16 -2 18 -2
~рячо 11 11 18 -3
~рібн 4 3 14 -2 18 11
~ріла 1 3 10 10 13 -3 14 -2 18 -2
~рісн 9 21 10 -2 12 2 13 -2 15 -2 16 -2 18 -6
~ріщи 6 4 14 3
~ріє> 1 10 6 -2 9 -2 10 -2 11 -2 13 3 14 20 15 -2 16 -9 17 -2 18 -5
~само 3 -4 17 7 18 -2
~світ 1 -2 10 16 11 -2 14 -2 15 -2 16 -2 18 -3
~сере 5 -4 12 6
~силь 1 2 4 2
~симо 5 4 11 -2 12 4 14 -3 16 -2 18 6
~сипа 4 -5 6 8 7 -4 9 5
~сить 7 -2 9 4
~ска> 11 -2 14 10 15 -2 18 5
~скло 6 9 8 -2 14 -2 16 5 18 -2
~скри 14 11 15 3 17 -4 18 -2
~сля> 7 -8 9 6 14 -2 16 2 18 12
~смер 12 -2 16 6
~сміт 1 10 9 7 10 -2 11 -2 14 -3 15 -2 16 11 17 -2 18 -7
~снул 9 21 10 -2 12 2 13 -2 15 -2 16 -2 18 -6
~соба 5 2 9 -2 10 -2 11 -2 12 -2 14 -2 15 -2 17 15 18 2
~спал 2 2
~спет 9 9 11 -2 12 6 18 -3
~спра 7 14 14 -3 18 -2
~стан 15 4
~стел 6 2 7 9 9 -3 10 -2 11 -2 14 14 15 -2 17 -2 18 -7
~сти> 18 7
~стиг 7 30 9 -2 10 -2 14 -6 15 -2 16 -2 18 -6
~стоя 9 -2 11 2 14 10 18 -3
~стоі 5 6 7 -7 9 7 12 -2 14 -2 15 -2 16 -2 18 12
~стра 10 4
~стру 2 5
~стря 5 6 18 -2
~стіи 10 3 13 -2
~стін 6 10 9 -3 10 -3 11 -2 13 -2 14 9 15 -3 16 10 18 -8
~судо 13 2
~суль 18 12
~сусі 1 13 3 5 5 -2 9 -2 14 -3 17 6 18 -7
~сход 7 -5 9 6 12 2 15 -2 16 13 17 -2 18 -4
~сьом 9 5 11 -2 12 4
~сіди 16 2 17 10 18 -2
~сідк 1 2 3 9 4 2 17 -3 18 -5
~сіді 1 16 4 -2 9 -2 14 -4 18 -3
~таза 7 2 9 -2
~тан> 7 7
~тано 15 4
~танц 18 4
~таре 1 -3 11 9 15 4 17 -3
~тел> 11 19 14 -2 18 -5
~теля 2 -4 6 5 9 -2 14 20 15 -2 16 -2 18 -6
~телі 2 2 6 -2 7 11 16 3 18 -3
~тепл 11 2
~терм 9 2 11 3 18 6
~тече 7 4 9 2 13 3
~тига 7 30 9 -2 10 -2 14 -6 15 -2 16 -2 18 -6
~тижд 9 2 11 11 14 -2 18 -4
~тии> 5 -2 12 8
~тина 0 6 1 -2 4 5 14 -4
~тири 1 2 17 2
~тиру 0 13 1 -2 8 11 9 -2 10 -2 11 -7 14 -5 15 2 18 -3
~тися 5 2 7 -8 9 8
~тить 5 -2 12 5 13 9 14 -2 18 -2
~тка> 6 -4 9 -2 10 6 14 11 18 -2
~тки> 16 4
~тку> 9 -2 14 10 18 -3
~тла> 0 16 9 -2 10 8 11 -8 14 -2 18 -3
~тло> 5 4 10 6 12 -4
~ток> 14 2
~тому 6 10 12 4 14 -3 18 -3
~тону 16 4
~топл 14 2 18 2
~тось 3 -11 5 2 12 4 16 -3 17 -3 18 15
~тояк 7 2 11 3
~тоі> 0 5 9 -3 14 -3 15 -2 16 -2 18 14
~тоіт 5 7 7 -8 9 10 12 -2
~трав 9 4 14 -2 16 10 18 -4
~траш 10 4
~треб 8 -2 10 5 14 12 15 -2 18 -4
~трет 9 3 10 2 11 -2
~трим 6 6 8 6 14 -2 16 -2 18 -2
~трот 6 3
~трох 14 3 15 6 18 -2
~труб 0 3 7 2 9 15 14 -2 15 -2 18 -4
~трум 2 5
~тряг 5 6 18 -2
~тріб 4 3 14 -2 18 10
~тріс 9 21 10 -2 13 -2 15 -2 16 -2 18 -6
~тріщ 6 4 14 3
~тся> 14 9 15 -2 16 11 18 -5
~ття> 14 -2 16 17 18 -4
~ттєп 1 12 16 -3
~туар 6 3
~тука 5 5 9 -2 12 -2 14 -3 17 9 18 -2
~турк 6 2
~тчер 9 9 11 -2 12 6 18 -3
~тчик 1 -4 10 2 15 4
~тьом 10 2
~ться 1 -2 2 7 4 3 5 -2 6 3 9 2 10 -2 15 3 16 -4 18 -5
~тягн 1 -2 5 9 12 -5 13 7 18 -3
~тєпр 1 12 16 -3
~тіи> 9 4 11 -2
~тіин 10 3 13 -2
~тіка 7 -2 9 8
~тіна 6 14 9 -2 10 -2 11 -2 14 15 15 -2 16 -5 17 -2 18 -5
~тіни 12 2 14 -7 15 -2 16 20 18 -4
~уба> 9 4
~уби> 0 3 1 13 4 -2 7 5 9 7 10 -2 14 -5 15 -2 16 -2 17 -2 18 -6
~уват 14 7
~увач 9 4
~уде> 10 7 12 2 13 3 14 -2 18 -3
~удин 9 3 11 -2 18 -2
~удом 13 2
~удь> 18 8
~уже> 5 17 9 4 12 -8 14 -4 16 -2 17 3 18 -3
~укат 6 2
~ула> 9 22 10 -2 13 -2 15 -2 18 -6
~ули> 7 -4 9 5
~уло> 12 3
~ульт 18 12
~умом 2 6
~уніт 7 4 9 9 18 -3
~упин 4 2
~уся> 12 4 16 -2
~усід 1 13 3 5 5 -2 9 -2 14 -3 17 6 18 -7
~ути> 8 4
~уть> 0 10 6 -2 7 -4 9 23 10 -3 11 -5 12 -2 13 -2 14 -5 15 -3 16 3 17 -2 18 -3
~ухні 6 -2 9 2 13 2 14 3
~фарб 8 -2 14 21 15 -2 18 -4
~фон> 15 8
~фта> 5 29 9 -2 10 6 12 -14 14 -3 15 -2 16 -3 17 -2 18 -4
~фті> 1 2 5 5 10 -3 12 5 18 -2
~хати 0 5 1 11 16 -5
~хили 6 2 14 4
~хлоп 4 18 5 9 6 -15 14 -3 18 -2
~хне> 1 2
~хні> 6 -2 9 2 13 2 14 3
~ховк 13 5
~хода 7 2 9 -4 12 2 14 2 15 -2 16 15 17 -2 18 -4
~ходи 7 -9 9 11 10 4 12 5 16 -2 18 -2
~ходо 6 2
~ходу 10 3 15 2
~ходя 5 -2 6 6 9 -2 12 5 14 7 15 -2 16 -2 18 -4
~холо 9 7 13 6 18 -2
~хоча 18 8
~хто> 11 -2 14 -2 16 3 18 9
~хтос 3 -11 5 2 12 4 16 -3 17 -3 18 15
~хідн 9 -2 14 6 17 8 18 -3
~цегл 14 -2 16 4
~цює> 11 2 12 4 18 -2
~ція> 9 -2 14 -2 15 -3 17 6 18 9
~ціі> 1 -17 18 23
~чер> 9 3 11 -2 12 6 18 -2
~чере 9 3
~чик> 1 -3 4 17 6 -14 10 2 15 4
~чили 9 8 14 -2 18 4
~чиль 2 2 10 5
~чим> 1 12 8 4 14 -2 16 -6 18 -2
~чиня 5 -2 8 -6 12 2 14 9 16 -2 18 5
~чить 3 3 5 4 7 -7 9 5 12 -2 14 9 15 -2 18 -4
~чка> 10 7 13 5 18 -2
~чого 9 -2 14 -3 15 -2 18 18
~чоло 3 2 4 2
~чора 17 2
~чути 1 2
~швид 4 3 14 -2 18 10
~шина 2 -2 9 -5 13 14 18 -2
~шини 1 2 2 20 13 -12 15 -2 17 6 18 -2
~шипи 0 5
~шлан 7 4 9 -3
~шмат 16 3
~шно> 10 4
~шов> 1 6 13 -4 16 -2 18 10
~шост 5 4 9 -2 14 -3 15 -2 16 -2 18 14
~штов 14 2 15 4
~штук 6 2
~шува 9 4
~щито 2 4
~щить 1 -4 6 4 15 5
~щось 1 13 9 -2 10 -2 14 -3 15 -2 16 11 18 -5
~ъезд 9 -3 10 2 11 -2 14 9 15 -2 16 11 18 -6
~ька> 14 5
~ьки> 6 3 14 -4 15 5
~ьник 10 4 13 7 18 -2
~ьно> 4 2
~ьноі 1 2 2 21 13 -13 18 -2
~ьні> 13 9 18 -2
~ього 14 2
~ьому 9 5 10 2 11 -2
~ься> 1 -2 2 7 4 3 5 -2 6 3 9 2 10 -2 15 3 16 -4 18 -5
~ювал 6 -2 14 -6 15 -2 16 23 18 -4
~юдеи 14 -2 18 4
~юди> 5 -2 6 6 10 -2 12 8 18 -2
~юдин 3 6 18 -4
~ють> 5 -4 6 -2 7 2 9 -4 10 -3 12 -2 13 -2 14 -5 15 -4 16 3 17 36 18 -9
~ютьс 15 8 17 -2 18 3
~ючил 9 8 14 -2 18 4
~ючит 14 12 18 -4
~юєть 11 7
~якую 14 -4 15 -2 18 19
~ями> 14 2 17 2
~ять> 1 9 4 -2 5 -2 6 3 9 3 10 -2 11 -2 12 2 14 6 15 -3 16 3 17 -4 18 -6
~ятьс 9 4 16 -2 17 9 18 -2
~яють 12 2 15 -2 18 7
~яєть 4 2 8 -7 14 12
~ємо> 7 30 9 -2 10 -2 14 -6 15 -2 16 -2 18 -6
~єпро 1 12 16 -3
~єтьс 0 2 2 10 4 6 6 5 10 -2 11 2 13 -6 16 -3 17 -2 18 -6
~ібна 4 3 14 -2 18 11
~ідає 9 4 15 7 16 -2 18 -2
~ідва 5 -2 14 8 15 -2 16 5 18 -3
~іде> 5 2 12 4
~іди> 16 2 17 10 18 -2
~ідка 4 2 18 3
~ідкл 14 5 18 5
~ідкр 5 3 15 2
~ідло 7 2 14 4
~ідни 16 2
~ідні 9 -2 14 7 15 -2 16 -2 17 10 18 -3
~ідпа 6 -3 13 2 14 6
~ідпо 9 4 16 -3 18 4
~ідра 7 18 14 -3 18 -4
~ідті 9 3
~ідчи 1 2 14 3 16 -2
~ідів 1 16 4 -2 9 -2 14 -4 18 -3
~ідіз 6 -2 7 -2 8 6 10 -2 14 7 15 -2 16 2 18 -3
~ізац 15 -2 17 7
~ізд> 8 3
~ізду 10 -2 14 13 16 -2 18 -2
~ізді 1 2 6 -2 7 -2 8 4 9 2 16 4 18 -2
~іино 10 3 13 -2
~ікає 7 -2 9 8
~ікна 1 14 4 8 14 -4 15 -2 16 -2 18 -4
~іла> 0 5 1 -3 4 -3 10 9 14 -2 15 3 18 -2
~ілас 1 3 13 -3 14 6 18 -2
~ілка 12 2
~ільн 9 2
~іля> 0 3 6 -2 8 -2 9 -2 10 6 11 -2 12 -5 14 6 18 4
~імна 7 10 8 -4 9 -2 14 3
~інах 7 2
~іни> 12 2 14 -7 15 -2 16 19 18 -4
~інка 4 2
~інов 9 2 18 7
~іні> 5 20 12 -8 14 3 16 -3 18 -3
~ірва 6 3 7 6 8 2 9 -6 14 -3 18 2
~іржа 7 -8 9 10
~іскр 13 2
~ісля 7 -8 9 6 14 -2 16 2 18 12
~існу 9 21 10 -2 12 2 13 -2 15 -2 16 -2 18 -6
~ітаз 7 4 9 9 18 -3
~іти> 9 3
~ітло 5 4 10 6 12 -4
~іття 14 -2 16 18 18 -4
~іттє 1 12 16 -3
~іть> 1 -2 5 16 6 -2 7 -7 8 -3 9 3 10 -3 11 -3 12 -6 13 -2 14 -9 15 15 16 10 17 -3
~іфт> 5 -5 9 -3 10 -3 11 -2 12 38 14 -3 15 -2 16 -3 17 -2 18 -6
~іфта 5 29 9 -2 10 6 12 -14 14 -3 15 -2 16 -3 17 -2 18 -4
~іфті 1 2 5 5 10 -3 12 5 18 -2
~іхто 11 -2 14 -2 16 3 18 10
~ічил 2 2 10 5
~ічим 1 12 8 4 14 -2 16 -6 18 -2
~ішув 9 4
~іщит 6 4
`;
