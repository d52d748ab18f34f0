/** Written by `npm run triage:train`. `model.ts` explains the numbers. */
export const WEIGHTS: string = `
!electricity 0 -4 1 -2 2 37 3 -3 4 -3 5 -3 6 -3 7 -7 8 -3 9 -3 12 -2 13 -3 14 -4 16 -4 17 4 18 6
!electricity+above 1 11 2 -3
!electricity+ajar 2 5 8 -3
!electricity+appliance 0 -3 2 5 11 4
!electricity+bare 2 8 10 -4
!electricity+basin 2 10 7 2 9 -6
!electricity+beating 2 3 13 5 18 -2
!electricity+broken 1 -2 2 6 10 -4
!electricity+burnt 2 5
!electricity+cabin 2 9 12 -5
!electricity+ceiling 2 10 6 3 7 -3 9 -2 10 -3
!electricity+cellar 2 5 6 -2 7 -2 9 -6 10 -2 18 13
!electricity+cold 11 3
!electricity+door 1 7 10 -3 14 -2 17 2
!electricity+drip 2 8 9 -3 10 -2
!electricity+entrance 2 -5 10 5
!electricity+fall 2 2
!electricity+fire 1 -4 2 6 18 -2
!electricity+fitting 1 7 2 3 14 -2
!electricity+flood 2 8 7 -3 10 -2
!electricity+floor 2 -7 9 -2 12 5 17 10 18 -2
!electricity+flow 2 16 7 -3 9 -2 10 -2 15 -4
!electricity+gas 2 -4 10 -2 11 5 13 3
!electricity+gush 0 4 2 -5 7 -4 9 -2 10 11
!electricity+heater 0 -3 2 2 11 6
!electricity+help 11 3
!electricity+hot 0 -3 1 6 2 2 10 -3 11 4
!electricity+key 2 10 15 8 17 -3 18 -3
!electricity+lamp 2 19 7 -3 9 -2 10 -6
!electricity+leave 2 3 10 -2
!electricity+lift 2 6 12 2 18 -2
!electricity+loose 10 10 14 -2
!electricity+lying 2 7
!electricity+meter 1 -3 2 -6 7 -4 9 9 10 5 18 7
!electricity+much 1 12 2 -5
!electricity+noise 1 2 2 -7 10 4 17 3
!electricity+open 1 10 2 -3 7 2 9 -2
!electricity+paper 0 -3 2 -8 11 3 18 11
!electricity+past 12 2
!electricity+person 2 -2 6 -2 10 -2 11 2 15 7 17 9 18 -4
!electricity+pipe 0 -3 2 -4 11 11
!electricity+power 2 -3 7 -3 9 -2 10 11 11 4
!electricity+railing 2 4
!electricity+room 0 -3 2 3 7 -3 10 4 11 2
!electricity+routine 2 -2 12 7
!electricity+shock 2 17 9 -3 10 -3 12 2 13 -3 15 -2 18 3
!electricity+smell 2 9 10 -2
!electricity+smoke 1 -2 2 6
!electricity+socket 1 -4 2 23 7 -2 9 -2 10 -7
!electricity+spark 0 -2 1 2 2 8 3 -2 4 -2 5 -2 7 -2 8 -2 9 -2 10 -4 12 -3 14 -2 15 2 16 -2 17 8 18 4
!electricity+squeak 2 3
!electricity+stuck 2 5
!electricity+touch 2 3
!electricity+wall 2 10 6 -2 10 -4
!electricity+water 2 6 7 -4 9 3 10 -4 18 7
!electricity+way 2 4 6 -2 8 -2 10 7
!electricity+we 0 -2 2 13 6 -2 8 -2 10 -2 11 2 12 4 18 -4
!electricity+wet 2 4
!electricity+wire 2 12 6 -4 8 -2 10 4
!electricity:0 0 -3 1 -6 2 32 10 -6 11 2 13 -2 18 -3
!electricity:1 2 13 7 -11 9 3 10 3 13 -2 14 -2 16 -2 17 -2 18 6
!electricity:2 2 11 6 -7 8 -3 10 11 14 -2
!electricity:3 2 25 5 -2 9 -4 10 -4 11 -2 12 4 13 -4 14 -2 15 -3 17 -2 18 4
!electricity:4 0 -3 1 2 2 13 3 -2 4 -2 5 -3 7 -2 8 -2 9 -3 10 -5 12 -4 14 -3 15 3 16 -3 17 10 18 4
!entrance 0 -3 1 -3 4 -2 5 -4 6 -4 7 -3 8 20 9 -2 11 -3 12 2 14 6 15 -4 16 6 18 -4
!entrance+above 14 3
!entrance+ajar 2 2 8 10 14 -2
!entrance+appliance 8 -2 13 7 14 -3
!entrance+blocked 8 4 14 -2
!entrance+broken 6 -3 8 5 10 2 14 -5 15 -2 16 14
!entrance+burst 8 3
!entrance+cellar 5 2
!entrance+close 8 3
!entrance+cold 8 -2 14 4
!entrance+denied 8 2
!entrance+dirt 8 -5 16 7
!entrance+door 12 4 14 10 15 -2 17 -2
!entrance+entrance 6 -2 8 13 14 -8 15 -2 16 9 17 2 18 -2
!entrance+fall 8 2
!entrance+fitting 8 -2 14 5
!entrance+intruder 3 3 8 16 14 -5 15 -3 16 -2 17 -2
!entrance+key 8 2
!entrance+lamp 8 -4 10 7
!entrance+lift 8 -3 12 15 14 -7
!entrance+lock 5 -3 8 13 15 -3
!entrance+loose 6 4 8 -2
!entrance+masonry 6 -6 8 10 14 -3 16 2
!entrance+noise 8 -6 17 8
!entrance+not-close 3 -2 5 -2 8 9 11 -2 12 2 14 9 15 -2 16 -2 18 -2
!entrance+not-hold 8 2
!entrance+not-leave 5 -2 8 5
!entrance+not-open 8 2
!entrance+not-work 8 2 14 7 15 -2
!entrance+open 6 -2 8 8 14 -2 16 -2
!entrance+person 8 4 14 2
!entrance+room 5 -3 8 8 12 -2 14 13
!entrance+tree 6 4 8 -2
!entrance+way 2 3 3 4 8 3 17 -2
!entrance+we 2 4 17 -2
!entrance+weapon 3 6 8 -2
!entrance+wire 2 5 8 -3
!entrance:0 8 26 12 -2 14 -10 15 -2 16 -2 17 5 18 -2
!entrance:1 2 2 3 4 8 25 10 -2 12 -2 14 -8 15 -4 16 -2 17 -2
!entrance:2 8 11 15 -3 16 -3
!entrance:3 6 -4 8 7 10 2 14 -7 15 -2 16 19 17 -2 18 -2
!entrance:4 0 -2 1 -2 2 -2 3 -2 4 -2 5 -3 6 -2 7 -2 8 10 9 -2 10 -2 11 -2 12 5 14 16 15 -3 16 -2 17 -3 18 -2
!falling 0 -3 1 -2 3 -2 4 4 5 -3 6 23 9 -3 10 -3 11 -2 12 -2 15 -3 17 -2
!falling+above 4 8 6 6 14 -7 17 -2 18 5
!falling+appliance 13 8
!falling+blocked 6 -3 9 3
!falling+broken 6 5 8 6 14 -4
!falling+ceiling 2 2 6 13 9 -2 10 -2 14 -4
!falling+cellar 2 3 6 -8 18 9
!falling+collapse 6 6 14 -4
!falling+dirt 6 -5 8 -4 16 14
!falling+door 6 5 8 -4 16 4
!falling+drip 6 -2 7 6 9 -4
!falling+entrance 6 6 8 6 14 -4 18 -2
!falling+fall 4 6 6 8
!falling+fitting 6 3
!falling+flood 16 3
!falling+floor 1 2 7 3 14 -2
!falling+heater 1 2 16 3
!falling+ice 6 13 13 7 14 -2 16 -2 18 -2
!falling+injured 4 2
!falling+loose 6 10 9 -2 10 -2 14 4
!falling+lying 16 3
!falling+masonry 4 -2 8 3 14 12
!falling+much 6 6 7 2 14 -2
!falling+noise 6 -2 17 3
!falling+not-stop 6 -2 7 4
!falling+open 6 2 8 5 16 -4
!falling+person 4 -2 6 -9 18 16
!falling+piece 6 10 14 -3
!falling+pipe 6 -2 7 4
!falling+railing 6 17 14 -6
!falling+room 6 -7 14 16
!falling+smoke 1 3 6 -2
!falling+soon 6 6 16 -2
!falling+spark 2 -6 6 9
!falling+squeak 6 2
!falling+surface 6 -4 14 5
!falling+tree 6 12 8 -2 14 -3 18 -2
!falling+wall 7 2 14 3 16 -2
!falling+water 6 -4 7 5
!falling+way 6 13 16 -2
!falling+we 14 3 17 2
!falling+wire 2 14 6 -7 10 -3
!falling+work 6 -3 9 3
!falling:0 0 -2 1 -2 2 -2 3 -2 4 7 5 -2 6 15 7 -2 8 -2 10 -2 11 -2 12 -2 13 -2 14 -2 15 -2 18 2
!falling:1 4 -2 5 -2 6 15 8 -2 9 -3 10 -3 13 -2 14 6 16 -2 17 -2
!falling:2 4 -3 6 4 8 3 10 -2 14 -4 18 9
!falling:3 6 8 14 -3
!falling:4 6 7 14 -3
!falling:5 1 -2 4 -2 6 19 8 -2 13 10 14 -3 16 -3 17 -2 18 -3
!fire 1 38 3 -3 4 -4 5 -4 6 -4 7 -4 8 -3 9 -3 11 -4 12 -4 14 -4 15 -2 17 -4 18 5
!fire+above 1 6 16 12 18 -8
!fire+acute 1 3 4 -3
!fire+ajar 0 13 1 -9 16 -2
!fire+alarm 0 2 1 8 15 3
!fire+appliance 1 9 2 -2 13 6 18 -4
!fire+battery 15 11 18 -3
!fire+broken 2 3
!fire+burn 1 11 2 -2 10 8 13 7 14 -2 16 -5 18 -3
!fire+burnt 1 11 16 -3
!fire+cabin 1 7 12 -3
!fire+ceiling 1 6 6 -2
!fire+cellar 0 7 1 13 2 -2 4 -2 16 -3 18 -6
!fire+collapse 1 5
!fire+denied 1 -4 10 3 13 4 18 -2
!fire+dirt 1 16 10 2 16 -10 18 -2
!fire+door 1 8 15 -3 16 4
!fire+entrance 1 3
!fire+fall 1 9 16 -4
!fire+fire 0 3 1 13 6 -2 7 -3 10 -2 11 -2 12 -2 13 -2 14 -2 15 -2 16 -4 18 11
!fire+fitting 1 10
!fire+flood 1 -7 7 -5 18 13
!fire+floor 1 6 6 -2
!fire+flow 1 7 13 -4
!fire+gas 0 2 1 -9 13 12 18 -2
!fire+heater 0 2 1 13 6 -2 11 -3 16 -3 18 -2
!fire+help 1 -4 18 5
!fire+hot 1 3
!fire+ill 0 3 1 -2
!fire+lamp 1 -12 10 20 16 -2
!fire+lift 1 13 12 -6
!fire+loose 1 3 6 -2
!fire+meter 1 -3 2 5 18 -2
!fire+monoxide 0 5 1 -2
!fire+much 1 13 2 -2 4 -2 16 -3
!fire+nobody 1 -2 15 4
!fire+noise 1 3
!fire+not-open 1 9 16 -3 18 -2
!fire+open 16 7 18 -3
!fire+paper 1 -12 18 16
!fire+past 1 -2 18 4
!fire+person 1 2 4 -2 15 -2 16 16 18 -4
!fire+pipe 1 4
!fire+ringing 0 2 1 7 15 3
!fire+room 1 12 6 -2 10 -2 15 -3 16 8 18 -2
!fire+safety 1 7
!fire+smell 0 7 1 11 10 -2 16 -7 18 -2
!fire+smoke 0 -2 1 12 4 -2 6 -2 10 -3 12 -2 13 -4 14 -2 16 8 18 4
!fire+socket 1 -7 2 13 10 -2
!fire+spark 1 -2 2 5
!fire+surface 1 4 16 -2
!fire+tobacco 1 -12 16 21
!fire+wall 1 3
!fire+way 1 11 2 -2 6 -2 16 3 18 -3
!fire+we 0 7 1 10 16 -4 18 -5
!fire+wire 1 2
!fire:0 0 4 1 20 3 -2 4 -2 5 -2 6 -2 7 -4 8 -2 9 -2 10 -3 11 -3 12 -3 13 -2 14 -3 15 -2 16 -5 17 -2 18 15
!fire:1 0 -3 1 22 3 -2 4 -3 5 -3 6 -3 7 -3 8 -2 9 -2 10 4 11 -3 12 -3 14 -3 15 -3 16 6 17 -3 18 2
!fire:2 0 -2 1 17 16 -5
!fire:3 0 2 1 -6 2 -2 4 -3 16 -2 18 17
!fire:4 0 3 1 11 2 -2 5 -2 15 4 17 -2
!gas 0 38 1 -3 2 -2 7 -2 9 -2 10 -3 13 -5 16 -4 17 -2 18 -5
!gas+alarm 0 5 1 -2
!gas+appliance 0 6 11 4 13 -6
!gas+basin 0 4
!gas+blocked 0 -6 11 7
!gas+broken 0 7
!gas+burnt 0 6 11 -2
!gas+ceiling 0 -2 16 2
!gas+cellar 0 8 16 -2 18 -2
!gas+cold 0 -3 11 6
!gas+dirt 0 3 16 -2
!gas+door 0 -2 11 3
!gas+fall 0 -2 11 3
!gas+fire 0 3 1 -2
!gas+fitting 0 4
!gas+flow 0 3
!gas+gas 0 16 13 -3 16 -2 18 -3
!gas+gush 0 6 10 -3
!gas+heater 0 8 1 -2
!gas+help 11 3
!gas+hiss 0 3
!gas+hot 0 -3 11 6
!gas+ill 0 8 1 -2
!gas+lamp 0 3
!gas+leak 0 8 13 -5
!gas+meter 0 3
!gas+monoxide 0 11 1 -2
!gas+much 0 -2 11 4
!gas+nobody 0 -2 11 3
!gas+noise 0 4 17 -2
!gas+not-stop 0 6 13 -2
!gas+open 0 3
!gas+paper 11 3 18 -3
!gas+person 0 4 1 -2 11 4
!gas+pipe 0 5 11 4
!gas+power 2 -2 10 -2 11 5
!gas+ringing 0 8 1 -2
!gas+rise 0 2
!gas+room 0 4 11 2
!gas+smell 0 11 11 -2 16 -3 18 -2
!gas+sulphur 0 7 11 -2 16 -2
!gas+wall 0 2
!gas+water 0 2 11 2
!gas+way 0 5
!gas+we 0 7
!gas+work 0 5 11 -3
!gas:0 0 24 11 -2 13 -2 16 -7 18 -4
!gas:1 0 26 2 -2 7 -2 9 -2 10 -3 13 -5 16 -3 18 -3
!gas:2 0 13 1 -4 2 -2 11 3 13 -2
!gas:3 0 11
!gas:4 0 13 1 -3
!gas:5 0 20 1 -4 11 -2 15 -2
!medical 1 3 2 -3 3 -3 4 42 5 -4 6 -4 7 -3 8 -3 9 -3 10 -3 11 -4 12 -3 13 -3 14 -4 15 -3 16 -4 17 -4 18 4
!medical+above 4 2
!medical+acute 0 -2 4 16 9 -2 18 5
!medical+blocked 4 -13 18 17
!medical+cellar 1 3
!medical+collapse 4 11 18 -3
!medical+dirt 4 5 16 -2
!medical+fall 4 12 18 -3
!medical+flow 4 5 18 -2
!medical+heater 0 13 4 -7 11 -3
!medical+injured 4 7 18 8
!medical+lifeless 0 7 1 -2 4 12 11 -2 16 -2 18 -2
!medical+lift 4 5
!medical+lying 4 10 16 -4
!medical+masonry 4 4
!medical+much 1 2 4 9 18 -2
!medical+not-breathe 0 -2 1 11 4 9 18 -3
!medical+not-move 4 3
!medical+not-rise 4 6
!medical+open 4 2
!medical+paper 4 -14 18 16
!medical+past 4 -7 18 8
!medical+person 0 4 4 15 5 -2 11 -2 16 -2 17 -2
!medical+room 4 7 18 -2
!medical+routine 4 -8 18 9
!medical+smoke 1 3 4 -3
!medical+wall 4 2
!medical+way 1 14 16 -3 18 -2
!medical+we 0 8 1 -2 4 -3 11 -2 18 7
!medical:0 0 6 1 8 2 -2 3 -2 4 23 5 -3 6 -2 7 -2 8 -2 9 -2 10 -2 11 -3 12 -2 13 -2 14 -2 15 -2 16 -3 17 -2 18 -5
!medical:1 0 -2 2 -2 3 -2 4 25 5 -2 6 -2 7 -2 8 -2 9 -2 10 -2 11 -2 12 -2 13 -2 14 -2 15 -2 16 -2 17 -2 18 7
!medical:2 0 -2 1 -2 4 17 6 -2 7 -2 11 -2 14 -2 16 -2 17 -2 18 9
!medical:3 4 7 16 -2
!medical:4 4 18 18 -5
!trapped 0 -2 1 -2 2 -2 4 -2 5 33 6 -2 7 -2 9 -2 10 -2 11 -2 12 -7 13 -2 14 -3 15 -3 16 -2 17 -2 18 4
!trapped+above 5 3
!trapped+basin 5 5
!trapped+broken 5 5 15 -4
!trapped+cabin 5 13 12 -6
!trapped+calling 5 3 12 -2
!trapped+cellar 5 6
!trapped+close 5 2
!trapped+dirt 5 7
!trapped+door 5 6 12 2
!trapped+fall 5 7 14 -2
!trapped+fitting 5 10 14 -2
!trapped+floor 5 3
!trapped+help 5 7 12 -4
!trapped+inside 5 -3 12 5
!trapped+key 5 5 15 -4
!trapped+lamp 5 -7 12 9
!trapped+lift 5 16 12 -6
!trapped+lock 5 5 8 3
!trapped+nobody 5 -13 12 15
!trapped+not-close 5 -2 8 5
!trapped+not-leave 5 7 12 -2 14 -3 18 11
!trapped+not-move 5 9 12 -7
!trapped+not-open 5 2
!trapped+not-work 5 -12 18 19
!trapped+open 5 -4 12 5
!trapped+past 5 -10 12 12
!trapped+person 5 15 12 -5 18 -2
!trapped+piece 5 5 12 2
!trapped+room 5 7 8 3 18 -2
!trapped+stuck 5 9
!trapped+trapped 5 14 12 -2 15 -3 18 -2
!trapped+we 5 8 12 3 15 -2
!trapped:0 5 24 12 -3 15 -4 16 -2 18 -3
!trapped:1 1 -2 4 -2 5 12 9 -2 10 -2 12 -3 14 -4 15 -2 18 14
!trapped:2 5 11 12 2
!trapped:3 5 5
!trapped:4 5 10 12 -2
!trapped:5 5 7 12 4
!violence 0 -3 1 -3 2 -2 3 28 4 -3 5 -4 6 -2 7 -3 8 -3 9 -3 10 -2 11 -2 12 -3 13 -2 14 -3 15 -3 16 -4 17 4 18 13
!violence+above 3 -3 17 8 18 -4
!violence+assault 3 21 5 -2 16 -2 18 -3
!violence+beating 3 4 5 -2 16 -2 17 7 18 9
!violence+calling 3 18 17 -13 18 -2
!violence+cellar 3 5
!violence+dirt 3 2
!violence+door 17 8 18 -3
!violence+entrance 3 16 17 -2 18 -9
!violence+fall 3 2
!violence+floor 3 -3 17 9 18 -4
!violence+flow 3 3 18 -2
!violence+help 3 19 17 -8 18 -5
!violence+hiss 3 9 17 -3 18 -3
!violence+intruder 3 7 8 -2
!violence+lift 3 3
!violence+noise 3 -7 17 -3 18 11
!violence+paper 3 -7 18 8
!violence+person 0 -2 1 -2 3 11 4 -2 5 -2 6 -2 14 -2 16 -2 17 3 18 12
!violence+ringing 3 3
!violence+room 3 -3 17 -3 18 10
!violence+routine 3 -4 17 -2 18 6
!violence+threat 3 5 18 3
!violence+wall 3 -5 17 16 18 -4
!violence+way 3 15 8 -2 18 -5
!violence+we 3 12 5 -2 17 -2
!violence+weapon 3 12 8 -2 17 -4 18 7
!violence:0 0 -2 1 -2 3 36 5 -3 6 -2 7 -2 9 -2 10 -2 12 -2 14 -2 15 -2 16 -3 17 -2 18 -5
!violence:1 3 18 4 -2 8 -2 16 -2 17 -5 18 9
!violence:2 0 -2 1 -2 2 -2 3 8 4 -2 5 -3 6 -2 7 -2 8 -2 9 -2 11 -2 12 -2 14 -2 15 -2 16 -2 17 9 18 11
!water 0 -3 1 -4 2 -2 3 -3 4 -3 5 -3 6 -2 7 29 8 -3 9 5 11 -4 12 -3 13 -3 15 -3 17 3
!water+above 6 6
!water+appliance 7 4 9 3 11 2 13 -4
!water+basin 7 7 9 5
!water+beating 7 3
!water+blocked 7 -8 9 13
!water+broken 7 7 9 -6
!water+burst 7 14 9 2 11 -3
!water+ceiling 2 4 6 -2 7 8 9 -7 14 5
!water+cellar 7 8 9 2 16 -2 18 -2
!water+cold 7 -5 9 5 11 2
!water+dirt 7 -8 16 17
!water+door 7 5 9 -3
!water+drip 7 2 9 4
!water+fall 7 -2 9 5 16 2
!water+fire 1 -7 7 -5 18 13
!water+fitting 7 -4 9 6 14 7 18 -5
!water+flood 1 -4 6 -2 7 14 9 -4 10 -2 13 -2 14 2 16 3 17 -2 18 4
!water+floor 7 8 9 2 14 -2
!water+flow 7 10 9 -7 17 7
!water+gas 0 5 2 -2 10 -3 11 3
!water+gush 2 -3 7 13 10 2 14 -2 16 -2 17 4 18 -2
!water+heater 7 10 9 2 11 -6
!water+help 7 -4 9 5 11 2
!water+hiss 7 2
!water+hot 7 -4 9 3 11 3
!water+lamp 2 8 7 -4 9 -2
!water+leak 9 8
!water+leave 7 5 9 -4
!water+little 7 -6 9 10
!water+loose 6 -3 9 5
!water+lying 7 -2 16 5
!water+meter 2 -2 7 -2 10 8
!water+move 7 3
!water+much 7 10
!water+noWater 7 -3 9 3
!water+nobody 7 4
!water+noise 7 -2 17 4
!water+not-close 7 10 9 -7
!water+not-open 7 7 9 -3
!water+not-stop 7 10 9 -8
!water+open 17 3
!water+paper 7 5 18 -3
!water+past 7 -13 9 6 14 9 18 7
!water+person 7 -11 9 -2 11 2 16 -2 17 25 18 -2
!water+piece 6 8 7 -5
!water+pipe 7 7 9 3
!water+power 0 3 2 -5 7 -4 9 -2 10 11 11 2
!water+room 2 -2 7 21 9 -7 10 2 18 -3
!water+routine 7 -3 14 10 18 -5
!water+sewage 7 10 9 -4
!water+smell 7 -2 16 2
!water+socket 2 8 7 -3 10 -2
!water+squeak 7 -2 9 2
!water+surface 7 -6 14 8
!water+tree 16 3
!water+wall 7 6 9 -2
!water+water 7 10 16 -2
!water+way 6 -2 7 3 9 6 17 7 18 -2
!water+we 6 4 7 5 9 2 17 -2 18 -2
!water+wet 7 7 9 3 14 -2
!water+work 7 -6 9 7
!water:0 0 -2 1 -5 3 -2 4 -2 5 -2 6 -3 7 22 8 -2 9 -6 10 -3 11 -2 12 -2 13 -2 14 3 15 -2 16 6 17 -3 18 6
!water:1 1 -2 2 -4 3 -2 4 -2 5 -2 7 18 10 3 11 -2 12 -2 14 -3 15 -2 16 -2 17 4 18 -3
!water:2 7 18 9 3 11 -4
!water:3 7 17 9 -9
!water:4 7 12
!water:5 0 -2 1 -2 6 -2 7 11 9 6 10 -2 11 -2 13 -2 16 -2 17 4 18 -2
=above 0 -4 2 -5 3 -4 4 2 5 3 6 22 8 -3 9 -8 10 -6 11 -8 12 -5 13 -5 14 14 15 -7 16 4 17 -5 18 14
=acute 0 -2 2 -2 3 -2 4 21 5 -2 6 -2 7 -2 9 -2 10 -2 11 -2 12 -2 14 -2 15 -2 16 -2 17 -2 18 6
=ajar 0 6 1 -7 3 -2 5 -2 6 -2 7 -2 8 46 9 -3 10 -3 11 -2 12 -2 13 -2 14 -5 15 -4 16 -4 17 -2 18 -10
=alarm 1 4 2 -3 3 -2 4 -2 5 2 6 -2 7 -2 8 -2 9 -5 10 -5 11 -5 12 -2 13 -3 14 -6 15 35 16 -5 17 16 18 -14
=appliance 0 2 2 16 3 -3 4 -3 5 -4 6 -3 7 -3 8 -4 9 -13 10 -3 11 -9 12 -5 13 87 14 -13 15 -7 16 -7 17 -8 18 -20
=assault 1 -2 3 29 5 -2 7 -2 12 -2 14 -2 15 -2 16 -2 17 -2 18 -4
=bare 2 12 10 -6
=basin 0 -3 1 -3 2 4 3 -2 5 -2 6 -3 7 4 8 -3 9 59 10 -6 11 -6 12 -4 13 -3 14 -8 15 -6 16 -4 17 -5 18 -12
=battery 9 -2 14 -3 15 28 16 -2 17 -2 18 -5
=beating 0 -2 1 -3 3 15 4 -2 5 -3 6 2 8 -2 9 -4 10 -3 11 -3 12 -2 15 -3 16 -4 17 13 18 3
=blocked 0 -4 1 -2 2 -2 4 -7 5 -2 6 -3 9 22 10 -3 11 6 12 7 13 -3 14 -5 15 5 16 -3 17 -3 18 -3
=breathe 0 7 1 19 4 21 5 -2 9 -4 10 -2 11 -3 12 -2 14 -3 15 -3 16 -10 17 -3 18 -10
=broken 0 -2 2 -3 3 -4 8 7 9 11 10 4 11 -3 12 3 13 -3 14 9 15 -2 16 -5 17 -6 18 -4
=burn 0 -2 1 14 2 -2 5 -2 7 -2 10 10 11 -2 13 8 14 -2 15 -2 16 -6 18 -4
=burnt 0 2 1 10 2 3 10 8 11 -3 14 -2 16 -4 18 -2
=burst 0 -2 6 16 7 15 10 -2 11 -4 12 -2 14 -6 15 -2 16 -2 17 -3
=cabin 0 -2 3 -2 4 -2 5 5 6 -2 7 -2 9 -3 10 -2 11 -3 12 8 13 -2 14 -3 15 -3 16 12 17 -3 18 3
=calling 0 -2 1 -2 2 -2 3 8 4 -2 5 8 6 -2 7 -2 8 -2 9 11 10 -4 11 -4 12 -7 13 -3 14 -6 15 -6 16 -6 17 38 18 -14
=ceiling 0 -3 2 2 3 -2 4 -2 5 -3 6 12 7 11 8 -2 10 -5 11 -4 12 -3 13 -3 14 20 15 -5 16 3 17 -2 18 -13
=cellar 2 -3 3 -2 4 -3 5 2 6 -2 7 15 8 -4 9 -4 10 8 11 -10 13 -4 15 -2 16 9 17 -6 18 7
=close 0 -3 1 -3 2 -3 3 -2 4 -2 5 8 6 -3 7 -3 10 4 11 -4 12 -2 13 -4 14 -6 15 15 16 -6 17 3 18 13
=cold 0 -4 1 -2 2 -2 3 -2 4 -2 5 6 6 -2 7 -5 8 -2 9 2 10 -4 11 48 12 -3 13 5 14 -5 15 -5 16 -4 17 -3 18 -15
=collapse 0 -2 2 -2 3 -2 4 7 5 -2 7 -2 8 -2 9 -5 10 -4 11 -4 12 -3 13 3 14 12 15 -5 16 -5 17 -3 18 18
=crack 2 -2 5 -2 6 -3 7 -2 9 -3 10 -3 11 -3 12 -2 13 6 14 37 15 -3 16 -4 17 -3 18 -9
=denied 0 -3 1 -4 2 -3 3 -2 4 -2 5 -3 6 -3 7 -3 9 -5 10 4 11 4 14 -9 15 -6 16 -6 18 41
=dirt 0 -3 1 12 2 -3 3 -2 6 -6 7 -6 8 -4 9 -4 10 -6 11 -4 12 -4 13 -2 14 -7 15 -7 16 70 17 -5 18 -16
=door 0 -5 1 4 2 -4 4 -4 5 13 7 -4 8 6 9 -9 10 -6 11 -5 14 19 15 6 16 -4 17 4 18 -10
=drip 2 2 6 -2 9 24 10 -3 11 5 13 -2 14 -3 15 -2 16 -2 17 -2 18 -7
=entrance 0 -4 1 -3 2 -4 3 4 4 -3 5 -4 6 7 7 -4 8 18 9 -7 10 -3 11 -6 12 -5 13 -5 14 11 16 3 18 4
=fall 0 3 1 -2 2 -3 3 -2 4 10 6 16 8 -2 9 -3 10 -2 12 -3 14 13 15 -5 16 -2 17 -4 18 -12
=fire 0 3 1 17 3 -2 4 -2 5 -2 6 -2 7 -3 8 -2 9 -2 10 -2 11 -2 12 -3 13 -2 14 -2 15 -2 16 -5 17 -2 18 14
=fitting 1 19 2 -2 3 -3 4 2 6 -3 7 -5 8 8 9 -4 10 -7 11 -5 12 -5 14 32 16 -4 17 -3 18 -18
=flood 0 -2 1 -5 3 -2 5 -2 6 -2 7 19 9 -5 10 -3 11 -2 12 -2 13 -2 14 2 15 -2 16 5 17 -3 18 6
=floor 0 -2 2 -4 3 -3 4 -2 5 4 6 -2 7 7 8 -2 10 -3 11 -3 12 6 13 -3 14 11 15 -3 16 3 17 4 18 -9
=flow 2 4 5 -2 6 -2 7 8 9 9 10 -3 14 -2 15 -4 16 -3 17 4 18 -7
=gas 0 20 1 -5 2 -3 3 -2 4 -2 5 -2 6 -2 7 -3 8 -2 9 -5 10 -5 12 -3 13 3 14 -5 15 -5 16 -5 17 -4 18 28
=gush 1 -2 2 -3 5 -2 7 16 10 3 11 -2 14 -2 16 -2 17 4 18 -3
=heater 0 10 2 -3 3 -3 4 -4 6 -4 7 2 8 -3 9 -7 10 -7 11 67 12 -5 14 -8 15 -7 16 -2 17 -7 18 -16
=help 0 -3 1 -4 2 -2 3 8 4 -2 5 5 6 2 7 -4 8 -2 9 3 10 -2 11 8 12 -2 13 -4 14 -8 15 -6 16 -5 17 -8 18 27
=hiss 0 32 3 5 9 -5 10 -2 11 5 13 -7 14 -3 15 -2 16 -2 17 -4 18 -7
=hold 5 -2 6 35 9 -2 10 -3 11 -2 12 -2 13 -2 14 -6 15 -3 16 -5 17 -3 18 4
=hot 0 -3 1 4 2 3 5 -2 6 -2 7 -4 9 11 10 4 11 6 12 -2 13 7 14 -4 15 -3 16 -4 17 -2 18 -6
=hotWater 0 -2 1 -2 2 -2 3 -2 4 -2 5 -2 6 -2 7 -2 8 -2 10 -4 11 62 12 -3 13 -3 14 -6 15 -5 16 -4 17 -4 18 -15
=ice 1 -2 6 17 8 -2 13 9 14 -2 16 -2 17 -2 18 -3
=ill 0 16 1 -2 9 -2
=injured 0 -2 1 -2 4 7 5 -2 6 -2 7 -2 9 -2 10 -2 11 4 12 -2 13 -2 14 -5 15 -2 17 -2 18 19
=inside 5 26 6 -2 9 -2 10 -2 11 -2 12 3 14 -3 15 -2 16 -2 18 -7
=intruder 0 -2 1 -2 2 -2 3 4 4 -2 5 -3 6 -3 7 -3 8 11 9 -5 10 -5 11 -4 12 -3 13 -3 14 -11 15 58 16 -6 17 -5 18 -16
=key 0 -3 1 -3 2 4 3 -3 4 -3 5 -3 6 -4 7 -3 8 -3 9 -7 10 2 11 -4 12 -5 13 -5 14 -11 15 76 16 -6 17 -7 18 -15
=lamp 0 -3 1 -7 2 4 3 -3 4 -3 5 -6 6 -3 7 -4 8 -3 9 -7 10 67 11 8 14 -2 15 -6 16 -7 17 -5 18 -19
=leak 1 -2 2 -2 3 -2 4 -2 5 -2 6 -3 7 5 8 -2 9 39 10 -4 12 -3 14 -2 15 -4 16 -4 17 -3 18 -13
=leave 5 15 6 -2 7 2 8 7 9 -7 10 4 11 -3 12 -4 13 -2 14 -8 16 -3 17 -2 18 7
=lifeless 0 9 1 -3 4 16 5 -2 11 -2 12 -2 16 -3 18 -3
=lift 0 -4 1 -2 2 -3 3 -3 5 22 6 -4 7 -4 8 -4 9 -8 10 -4 11 -7 12 69 13 -5 14 -11 15 -7 17 -8 18 -16
=little 0 -2 1 -2 2 -2 3 -2 4 -2 5 -3 6 8 7 -6 8 -2 9 7 10 11 11 4 14 2 15 10 16 -4 17 -4 18 -13
=lock 0 -2 1 -2 2 -2 5 2 6 -2 7 -2 8 20 9 -4 10 -4 11 -3 12 -2 13 -2 14 -11 15 23 16 -4 17 -3 18 -2
=loose 0 -2 1 -2 2 -3 3 -2 4 -2 5 3 6 19 7 -3 8 -3 9 12 10 2 11 -2 13 -3 14 9 16 -6 17 -4 18 -10
=lying 0 -2 2 22 4 6 5 -2 6 -2 7 -3 9 -3 10 -6 11 -2 12 -2 14 -3 15 -2 16 14 17 -2 18 -9
=masonry 0 -2 1 -3 2 -2 3 -2 5 -3 6 31 7 -3 9 -4 10 -4 11 -4 12 -2 14 20 15 -4 16 -3 17 -3 18 -11
=meter 1 -3 2 -6 7 -4 9 8 10 4 11 -2 14 -2 15 -2 16 -2 17 -2 18 18
=monoxide 0 16 1 -3
=move 7 2 9 -2 10 -2 11 -2 12 3 14 -2 15 -2 16 -2 17 -2 18 15
=much 0 -3 1 6 2 -4 3 -2 4 2 5 -3 6 5 7 6 8 -2 9 -2 10 -4 11 -2 13 -3 14 -3 15 -4 16 2 17 8 18 2
=noWater 0 -2 1 -2 2 -2 5 -2 6 -2 7 -5 9 63 10 -4 11 -6 12 -3 13 2 14 -7 15 -4 16 -4 17 -3 18 -16
=nobody 0 -4 1 -3 2 -2 5 -11 6 -2 9 4 10 -4 11 -2 12 14 13 -2 14 -5 15 -2 16 3 17 -3 18 24
=noise 0 -2 1 -2 2 -5 3 -5 4 -3 5 -4 6 -5 7 -4 8 -4 9 -7 10 -5 11 -2 13 3 14 -9 15 -7 16 -6 17 85 18 -20
=not-breathe 0 -2 1 14 4 11 6 -2 10 -2 18 -3
=not-close 0 -2 1 -2 2 -2 3 -2 4 -2 5 -3 6 -2 8 11 9 -4 10 -3 11 -3 12 3 13 4 14 16 15 -3 16 -3 18 -4
=not-hold 5 -3 8 20 10 -2 12 6 14 -2 15 -3 16 -3 18 -4
=not-leave 1 -2 5 10 12 -3 14 -3 15 -2 18 13
=not-move 5 13 9 -2 10 -2 12 11 14 -2 15 -2 16 -3 18 -5
=not-open 0 -2 1 2 2 -2 3 -2 5 9 6 -2 9 -6 10 -4 11 -3 12 -4 13 3 14 3 15 4 16 -8 17 -3 18 16
=not-rise 4 54 5 -2 6 -2 7 -2 9 -10 10 -3 11 -3 12 -2 13 -2 14 -5 15 -4 16 -3 17 -2 18 -10
=not-stop 0 2 6 -2 7 24 9 -8 10 -2 11 4 13 -2 14 -3 16 -2 18 -4
=not-work 0 -2 1 -2 2 -3 3 -2 4 -2 6 -3 7 -3 8 -2 10 11 11 3 12 8 13 7 14 -3 15 4 16 -4 17 -3 18 -3
=open 0 2 1 3 2 -3 5 -4 6 -2 7 -3 9 -3 10 -3 11 2 13 -2 14 6 15 -4 16 19 17 -2 18 -3
=paper 0 -2 1 -8 2 -6 3 -4 4 -8 5 -2 6 -2 9 -5 10 -3 11 -2 12 -2 13 -2 14 -5 15 -3 16 -3 17 -3 18 62
=past 0 -2 1 -3 2 -2 3 -2 4 -4 5 2 6 -2 7 -10 8 -2 9 2 10 -3 11 -3 12 3 13 -2 14 8 15 -3 16 6 17 -3 18 19
=person 1 4 2 -4 3 3 4 9 5 9 6 -4 7 -2 8 -3 9 -4 10 -6 11 -4 12 2 13 -4 14 -11 15 -2 17 11 18 7
=pest 5 -2 6 -2 7 -2 9 -3 10 -3 11 -2 12 -2 13 -2 14 -6 15 -3 16 49 17 -2 18 -15
=piece 5 2 6 12 7 -4 10 -3 11 -2 16 2
=pipe 0 14 2 -4 3 -2 4 -2 5 -3 6 -4 7 15 8 -2 9 32 12 -3 13 -4 14 -7 15 -5 16 -5 17 -6 18 -13
=power 0 -2 1 -2 2 24 3 -2 4 -2 5 -2 6 -3 7 -5 8 -2 9 -7 10 47 11 -2 12 -3 13 -2 14 -8 15 -5 16 -6 17 -4 18 -13
=railing 0 -2 1 -2 4 -2 5 -2 6 12 7 -2 8 -2 9 -3 10 -3 11 -3 13 -2 14 35 15 -4 16 -4 17 -3 18 -13
=ringing 0 3 1 7 2 -2 4 -2 5 7 6 -2 7 -2 9 -3 10 -3 11 -3 12 -5 13 3 14 -3 16 -4 17 15 18 -7
=rise 0 3 11 -2
=room 0 5 2 -2 3 2 4 -2 6 -5 7 8 8 4 9 -3 10 4 11 5 12 -4 13 -3 14 3 15 -3 16 -2 17 -5 18 -4
=routine 0 -3 1 -3 2 -4 3 -4 4 -5 5 -4 6 -4 7 -5 8 -3 10 10 11 2 12 8 13 -4 14 -7 15 4 16 -7 17 -6 18 34
=safety 0 -2 1 3 2 -3 3 -2 4 -2 5 -3 6 -3 7 -3 8 -2 9 -7 10 -6 11 -5 12 -4 13 -4 14 9 15 46 16 -5 17 -5
=sewage 7 29 9 -15 18 -2
=shock 2 22 5 -2 9 -4 10 -3 11 -2 12 3 13 -3 14 -2 15 -2 17 -2 18 4
=smell 0 11 1 4 3 -2 4 -2 5 -3 6 -2 7 -3 8 -2 9 3 10 -5 12 -5 14 -6 15 -4 16 34 17 -3 18 -13
=smoke 0 -2 1 16 4 -2 5 -2 6 -2 7 -2 10 -3 11 -2 12 -2 13 -4 14 -2 15 -2 16 11 17 -2 18 5
=socket 0 -3 1 -5 2 20 3 -2 4 -2 5 -3 6 -3 7 -4 8 -2 9 -4 10 61 11 -5 12 -4 13 -8 14 -8 15 -5 16 -5 17 -4 18 -15
=soon 6 26 9 -2 11 -2 14 -5 15 -2 16 -4 17 -2
=spark 0 -2 1 2 2 11 3 -2 4 -2 5 -2 7 -2 8 -2 9 -2 10 -4 12 -4 14 -3 15 2 16 -3 17 9 18 4
=squeak 0 -3 1 -3 3 -3 4 -2 5 -2 6 3 7 -4 8 -3 9 -6 10 16 11 -6 12 5 13 2 14 24 15 -12 16 -6 17 14 18 -16
=stop 0 -2 7 -3 9 3 18 14
=stuck 0 -2 1 -2 3 -2 5 10 7 -2 8 -2 9 -2 10 2 11 -3 13 7 14 13 15 -3 16 -3 17 -2 18 -6
=sulphur 0 7 11 -2 14 -3 16 16 17 -2 18 -5
=surface 0 -2 2 -2 3 -2 4 -2 5 -3 6 -5 7 -7 8 -2 9 -5 10 -5 11 -5 12 -3 14 65 15 -5 17 -4 18 -13
=threat 0 -2 1 -2 3 53 4 -2 5 -3 6 -2 7 -2 8 -2 9 -4 10 -3 11 -3 12 -2 13 -2 14 -6 15 -4 16 -3 17 -4 18 -7
=tobacco 1 -12 5 -2 6 -2 9 -2 10 -3 11 -2 12 -4 14 -5 15 -2 16 46 17 6 18 -9
=touch 2 26 10 -2 13 -10 18 -4
=trapped 5 20 12 -3 15 -4 16 -2 18 -3
=tree 0 -2 1 -2 2 -2 4 -2 5 -2 6 7 7 -2 8 -2 9 -4 10 -9 11 -4 12 -2 13 -2 14 27 15 -3 16 3 17 -3 18 5
=wall 0 -2 1 -2 2 2 3 -4 4 -2 5 -4 6 17 7 12 8 -2 9 -7 10 -7 11 -6 12 -2 13 -4 14 23 15 -6 16 18 18 -20
=water 1 -3 3 -2 4 -2 5 -3 6 -4 7 17 8 -2 9 46 10 -6 11 -2 12 -3 14 -7 15 -5 16 -6 17 -5 18 -12
=way 0 -3 1 6 3 4 4 -3 5 -5 6 7 7 -3 9 -5 10 6 11 -7 12 -3 13 -5 14 -3 15 -6 16 24 17 -5
=we 0 2 1 6 3 2 4 -4 5 11 7 6 8 -4 9 -3 11 -2 12 -5 13 -5 14 -10 15 -5 16 -3 18 14
=weapon 3 15 8 -2 13 2 14 -2 16 -2 17 -5 18 8
=wet 0 -2 1 -2 3 -2 4 -2 5 -2 6 -2 7 19 8 -2 10 -4 11 -6 12 -3 13 -3 14 22 15 -4 16 8 17 -3 18 -11
=wire 0 -2 2 23 5 -2 6 -5 7 -2 8 -3 9 -3 10 36 11 -3 12 -2 13 -2 14 -5 15 -4 16 -4 17 -3 18 -15
=work 5 -3 6 -3 7 -5 9 2 10 12 11 -3 12 2 13 2 14 7 15 -2 16 -2 18 -2
above+acute 4 4 18 -3
above+appliance 6 8 13 -2
above+beating 3 -4 17 12 18 -6
above+blocked 6 -3 9 3
above+broken 6 4 9 -2 13 -2 14 11 18 -2
above+burn 1 7 18 -2
above+burst 6 20 14 -7 18 -4
above+ceiling 14 2
above+cellar 6 -11 18 14
above+close 5 27 6 -2 9 -2 11 -3 14 6 15 -3 16 -2 17 -2 18 -13
above+cold 5 24 11 -3 14 -3 15 -2 18 -8
above+crack 6 5
above+dirt 6 -5 14 18 18 -5
above+door 1 -7 5 5 8 -2 14 11 16 7 18 -7
above+entrance 6 4
above+fall 4 14 6 -2 9 2 14 -4 16 2 17 -2
above+fire 1 27 18 -14
above+floor 3 -4 14 7 17 11 18 -7
above+flow 1 3
above+gush 6 10
above+heater 1 3 9 -2 11 -7 14 13 16 -2 18 -2
above+hold 6 24 14 -2 18 -11
above+ice 6 4
above+leak 6 -2 7 19 9 -6 11 -7 14 10 16 -2 18 -4
above+little 6 24 9 -4 10 -2 11 -8 14 10 15 -2 16 -2 18 -8
above+loose 6 27 14 -12
above+masonry 4 -2 6 18 9 -2 10 -2 11 -2 14 18 15 -2 16 -4 18 -10
above+much 1 16 2 -4 14 -2 16 -2 18 -3
above+not-close 8 -3 14 6
above+not-open 14 18 16 -6 18 -4
above+open 1 9 2 -4 14 -5 15 -2 17 -2 18 12
above+past 14 2
above+person 1 -8 3 -2 4 -3 6 -2 14 -4 16 6 18 20
above+pest 6 -3 9 -2 10 -2 14 -6 15 -2 16 37 18 -13
above+piece 4 -2 6 15 7 -4 14 -2 18 -2
above+railing 6 6 14 3 18 -2
above+room 1 -4 6 -2 7 28 9 -5 14 -5 16 3 18 -4
above+safety 1 7 18 -2
above+smoke 1 -13 16 18 18 -2
above+spark 1 11 2 -3
above+surface 14 6
above+tobacco 1 -3 14 -4 16 28 17 -2 18 -8
above+trapped 5 6 18 -2
above+tree 4 -2 6 8 14 -2
above+wall 6 27 14 -11 16 -2 18 -4
above+water 6 -3 9 3
above+way 1 2 6 8 16 -3 18 -2
above+we 4 -2 5 5 6 24 7 -6 14 -5 16 -2 17 -2 18 -3
above+work 5 -2 6 -4 9 4 14 10 18 -4
acute+blocked 4 -13 18 17
acute+cellar 1 5 4 -4
acute+much 1 3 4 -3
acute+open 4 4 18 -3
acute+paper 4 -12 18 13
acute+past 4 -11 18 12
acute+person 1 2 4 9
acute+room 4 9 18 -2
acute+routine 4 -10 18 12
acute+smoke 1 3 4 -3
acute+we 4 10 18 -4
ajar+blocked 8 4
ajar+broken 8 4
ajar+cellar 0 13 1 -9 16 -2
ajar+door 8 8 14 -2
ajar+entrance 8 8
ajar+fire 0 16 1 -11 16 -3
ajar+lock 8 3
ajar+not-close 8 7 14 -2
ajar+not-open 8 5
ajar+person 8 3
ajar+smell 0 13 1 -9 16 -2
ajar+way 2 6 8 3 10 -2
ajar+we 0 11 1 -8 2 6 8 -4 10 -2 16 -2
ajar+wire 2 8 8 -5 10 -2
alarm+battery 1 -9 14 -2 15 23 17 -2 18 -2
alarm+cabin 5 12 11 -2 12 -6 16 -2
alarm+calling 9 -2 14 -2 15 -5 17 22 18 -3
alarm+door 1 7 15 -3
alarm+gas 0 4 1 -2
alarm+heater 5 12 11 -2 12 -6 16 -2
alarm+lamp 12 15 15 -4
alarm+lift 5 9 10 -8 11 -2 12 9 15 -2 16 -2
alarm+monoxide 0 8 1 -4
alarm+nobody 1 -4 15 6
alarm+not-work 10 10 15 -3
alarm+person 1 6 5 8 11 -2 12 -5 15 5 16 -2 18 -4
alarm+ringing 0 3 1 8 2 -2 5 -2 15 6 17 -2
alarm+room 1 9 15 9 18 -6
alarm+routine 9 -2 10 -2 11 -2 14 -3 15 37 17 -2 18 -16
alarm+safety 1 5
alarm+smell 1 5
alarm+smoke 1 5
alarm+way 10 -2 15 19 16 -3 18 -4
alarm+we 10 -2 15 19 16 -3 18 -4
appliance+basin 2 12 7 -2 9 -16 13 16 18 -2
appliance+beating 2 -5 13 8
appliance+blocked 7 -3 9 7 13 -3
appliance+broken 0 2 6 6 13 11 14 -10
appliance+burn 1 -17 13 22
appliance+burnt 2 3 10 -2
appliance+cellar 1 5 2 -3 7 -2 10 -2 13 16 16 -2 18 -5
appliance+cold 0 -2 2 -2 9 -2 10 -2 11 -7 13 29 14 -2 15 -2 18 -3
appliance+collapse 13 19 14 -2 18 -8
appliance+crack 13 21 14 -6 18 -4
appliance+denied 1 -3 11 -7 13 17 16 -2 18 -3
appliance+dirt 11 -7 13 13 16 -2
appliance+door 5 -2 8 -2 13 25 14 -6 18 -2
appliance+drip 7 -3 9 4
appliance+fall 13 17 14 -2 18 -2
appliance+fire 0 -2 1 13 18 -5
appliance+fitting 13 18 14 -11
appliance+flood 7 9 13 -3
appliance+floor 7 -2 9 4 13 -2
appliance+flow 1 8 2 -2 9 -2 13 13 18 -3
appliance+gas 0 4 1 -6 2 -4 10 -2 11 4 13 17 18 -4
appliance+heater 0 -3 9 2 11 -9 13 19 18 -2
appliance+help 11 3
appliance+hiss 0 24 9 -3 13 -10 18 -3
appliance+hot 2 -2 9 -2 10 -2 13 21 14 -2 18 -3
appliance+ice 6 -10 13 16
appliance+inside 13 3
appliance+lamp 10 -12 11 -2 13 26 18 -3
appliance+leak 0 8 7 -2 9 -5 13 9
appliance+little 13 7
appliance+loose 6 5
appliance+masonry 13 7
appliance+much 7 2
appliance+noWater 9 -4 13 12 14 -3
appliance+noise 13 28 17 -15 18 -2
appliance+not-close 8 -3 13 21 14 -6 18 -2
appliance+not-open 5 -2 13 12 14 -2 18 -2
appliance+not-stop 0 2 13 -2
appliance+not-work 9 -2 10 -5 11 -2 12 -2 13 31 14 -2 15 -2 18 -4
appliance+open 7 -3 9 4
appliance+paper 0 -4 11 4
appliance+person 11 3
appliance+piece 13 6
appliance+pipe 0 3 11 3 13 -3
appliance+power 0 -4 2 -2 10 -3 11 7 13 5
appliance+ringing 13 16 15 -2 18 -2
appliance+room 0 -2 7 5 10 -2 13 12 14 -2 18 -2
appliance+shock 2 14 13 -6
appliance+smell 0 2 2 -2 13 15 16 -5 18 -2
appliance+smoke 1 23 2 -3 13 -13
appliance+socket 10 24 13 -12 18 -2
appliance+spark 2 -4 13 8
appliance+squeak 10 -2 13 21 14 -4 18 -3
appliance+stuck 10 -3 13 21 14 -3 18 -2
appliance+surface 9 -4 13 12 14 -3
appliance+touch 2 26 13 -11 18 -4
appliance+water 0 9 2 -2 7 -3 9 -16 11 2 13 21 18 -3
appliance+we 0 -3 2 24 9 -7 10 -2 13 2 16 -2 18 -5
appliance+weapon 13 7
appliance+wet 7 -2 9 2
appliance+work 10 5 13 5 18 -2
assault+cellar 3 10 18 -2
assault+dirt 3 4 16 -2
assault+fall 3 3
assault+help 3 3
assault+intruder 3 4
assault+lift 3 5 5 -2
assault+person 3 12 16 -2 18 -2
assault+room 3 6
assault+way 3 9
assault+we 3 15 5 -3 18 -3
bare+cellar 2 4 10 -3
bare+lamp 2 4 10 -3
bare+lying 2 3
bare+power 2 3
bare+socket 2 2
bare+wall 2 2
bare+way 2 7 10 -3
bare+wire 2 12 10 -5
basin+beating 7 6 9 -2
basin+blocked 7 14 9 15 10 -2 11 -2 12 -2 13 -2 14 -2 15 -3 16 -2 17 -2 18 -6
basin+broken 4 10 7 4 9 18 10 -3 11 -2 12 -2 14 -5 15 -3 16 -2 18 -6
basin+burst 7 4
basin+ceiling 7 5 9 -5
basin+cellar 7 -3 9 -12 16 24 18 -3
basin+close 7 -2 9 21 14 -2 15 -2 18 -6
basin+cold 7 -5 9 10 11 -2
basin+denied 9 10 18 -4
basin+dirt 9 3
basin+door 5 -6 7 3 9 -7 14 -2 18 19
basin+drip 7 -3 9 24 11 -2 14 -2 18 -5
basin+fall 7 -3 9 3
basin+fitting 7 -2 9 8 11 -2
basin+flood 7 20 9 -9 18 -2
basin+floor 7 -2 9 9
basin+flow 2 -2 9 31 10 -2 11 -2 13 -2 14 -3 15 -2 16 -2 17 -2 18 -6
basin+gas 0 7 9 -2
basin+gush 9 10
basin+heater 7 -8 9 13 13 -2
basin+hot 7 -5 9 11 11 -2
basin+leak 7 -6 9 22 14 -2 18 -3
basin+leave 7 7 9 -6
basin+little 7 -6 9 13
basin+lock 5 7
basin+loose 9 17 14 -3 18 -3
basin+much 7 -3 9 5
basin+noWater 9 3
basin+nobody 9 22 14 -2 16 -2 18 -8
basin+not-close 7 9 9 -7
basin+not-leave 5 7
basin+not-open 5 -3 7 2 9 -5 18 12
basin+not-rise 4 24 9 -11 14 -2 18 -3
basin+not-stop 0 3 7 9 9 -2
basin+not-work 9 23 10 -2 12 -2 13 -2 14 -2 15 -2 18 -5
basin+open 7 4 9 -3
basin+past 7 -2 9 2
basin+person 5 4 9 9 17 -2 18 -4
basin+piece 9 9 10 -4 14 -2 18 4
basin+pipe 7 -5 9 10
basin+power 2 5 7 3 9 -3
basin+room 9 20 10 -2 14 -2 18 -5
basin+sewage 7 25 9 -16 18 -2
basin+shock 2 15 9 -7
basin+smell 0 -2 9 25 10 -2 11 -2 13 -2 14 -3 15 -2 16 5 17 -2 18 -6
basin+socket 9 13 10 -4 14 -2 18 -2
basin+squeak 7 -3 9 4
basin+stop 9 5
basin+stuck 9 9 10 -4 14 -2 18 4
basin+surface 9 3
basin+trapped 5 2
basin+water 7 9 9 3 13 4 14 -2 18 -3
basin+way 9 2
basin+we 2 21 5 -3 7 -5 9 4 13 -12 14 -2 16 -2 18 7
basin+wet 7 2 9 4
basin+work 7 -7 18 10
battery+broken 1 4
battery+fire 1 17 15 -2 18 -7
battery+much 1 2
battery+nobody 1 -4 15 6
battery+person 1 4
battery+ringing 1 -12 15 17
battery+room 1 2
battery+smoke 1 2
battery+way 1 2
beating+burst 7 6 9 -2
beating+calling 3 24 17 -17 18 -3
beating+door 3 -4 17 14 18 -3
beating+entrance 3 12 6 16 14 -4 16 -2 17 -3 18 -11
beating+fitting 9 -2 14 24 15 -2 17 -2 18 -6
beating+floor 3 -4 17 12 18 -6
beating+gas 2 -5 13 8
beating+gush 7 6 9 -2
beating+heater 2 5 11 -2
beating+help 3 23 17 -11 18 -6
beating+hiss 3 15 17 -5 18 -5
beating+masonry 6 20 14 -5 18 -6
beating+paper 18 9
beating+person 0 -2 1 -2 3 5 4 -2 5 -2 6 -2 7 -2 14 -2 16 -2 17 9 18 10
beating+ringing 3 3
beating+routine 3 -5 17 -3 18 9
beating+shock 2 11 11 -2 18 -2
beating+spark 2 -5 13 8
beating+wall 3 -4 17 18 18 -5
beating+way 3 33 6 -2 10 -2 14 -2 15 -2 16 -3 17 -4 18 -9
beating+we 3 10 18 -7
bias 0 -2 3 -4 4 -2 5 -3 6 -2 8 -4 9 2 12 -3 13 -3 14 5 15 2 18 15
blocked+close 9 8 18 -2
blocked+denied 11 4 18 -2
blocked+door 8 6 14 -2
blocked+drip 7 -3 9 7
blocked+fall 6 -3 7 -9 9 15
blocked+floor 7 -3 9 6 13 -2
blocked+flow 7 -4 9 7
blocked+heater 0 -5 9 -2 11 22 13 -2 14 -2 18 -4
blocked+ill 0 -9 11 10
blocked+leak 9 5 13 -3
blocked+lift 5 -2 9 -4 10 -2 11 -2 12 26 14 -2 15 -2 16 -2 18 -4
blocked+move 12 6
blocked+much 0 -7 7 -5 9 4 11 7 12 5
blocked+not-close 8 2 14 -2
blocked+not-open 8 4
blocked+open 7 -3 9 4
blocked+person 8 4 9 10 14 -4 17 -2 18 -3
blocked+pipe 9 5
blocked+room 9 8
blocked+safety 9 -3 14 -3 15 24 18 -8
blocked+sewage 7 21 9 -14 18 -2
blocked+water 6 -3 7 -10 9 31 11 -2 14 -2 18 -4
blocked+wet 7 -2 9 5
blocked+work 6 -3 9 3
breathe+dirt 1 22 16 -10 18 -2
breathe+hiss 0 16 9 -3 18 -2
breathe+person 1 -2 4 26 15 -2 17 -2 18 -8
breathe+pipe 0 16 9 -3 18 -2
breathe+smoke 1 2
broken+burn 1 -2 2 3
broken+cabin 5 -3 10 14 12 2 16 -2 18 -2
broken+ceiling 6 -2 9 32 10 -2 14 -7 15 -2 16 -2 18 -6
broken+cellar 15 8 18 -2
broken+close 8 9 14 -6 15 7 18 -2
broken+denied 9 -2 10 -2 14 -2 18 16
broken+dirt 1 24 6 -2 8 -5 14 -2 16 -2 18 -6
broken+door 5 -3 6 -2 8 23 9 -3 10 -3 11 -2 12 -2 13 -2 14 12 15 -4 17 -2 18 -7
broken+entrance 6 -4 8 3 10 2 14 -6 15 -2 16 19 18 -2
broken+fall 6 14 14 -3 18 -3
broken+fitting 0 -2 1 -3 2 -2 4 -2 5 -2 6 -3 8 -4 9 -5 10 -4 11 -3 12 -3 13 6 14 29 15 12 16 -3 17 -2 18 -8
broken+floor 12 2
broken+gas 0 14 7 -2 9 -2 13 -3
broken+heater 9 -2 10 -2 11 23 14 -4 15 -2 18 -4
broken+help 6 15 10 -2 14 -4 18 -3
broken+intruder 8 10 16 -3
broken+key 5 5 9 -2 10 -3 11 -2 14 -4 15 22 18 -5
broken+lamp 8 -4 10 33 12 -16 14 -3 16 -2 18 -2
broken+leave 2 3 8 19 10 -4 15 -7 18 -3
broken+lift 5 9 9 -3 10 6 11 -2 12 24 13 -2 14 -5 15 -3 16 -4 17 -2 18 -8
broken+lock 5 -2 8 16 9 -2 10 -2 14 -11 15 17 16 -2 18 -4
broken+loose 6 16 8 -3 13 -2 14 -5
broken+masonry 6 -9 8 10 14 7 16 2 18 -2
broken+much 1 2
broken+not-close 8 3
broken+not-rise 4 19 9 -9 18 -3
broken+not-stop 0 3 7 20 9 -9 13 -2 14 -2 18 -2
broken+open 6 -2 8 8 14 -2 16 -2
broken+past 5 13 9 -2 12 -10 14 23 18 -13
broken+person 1 2 5 18 10 2 12 -13 18 -2
broken+pipe 0 5 7 22 9 -6 10 -2 11 -2 14 -3 18 -4
broken+railing 6 4
broken+room 5 -3 7 -2 8 27 9 4 10 6 11 -2 12 -2 14 -12 15 -3 16 -2 17 -2 18 -5
broken+shock 12 2
broken+smell 1 -2 2 3
broken+smoke 1 2
broken+socket 1 -2 9 -3 10 32 11 -2 12 -2 14 -6 15 -2 16 -2 18 -6
broken+surface 14 2
broken+trapped 5 8 15 -6
broken+tree 6 8 8 -3
broken+wall 2 3 6 5 10 -4
broken+water 7 7
broken+way 6 10 9 -3 10 -4 11 -2 12 -2 14 27 15 -2 16 -5 18 -8
broken+we 1 25 5 3 6 2 14 -2 15 -4 16 -10 18 -6
broken+wire 2 5 10 -5
burn+cellar 1 3 10 4
burn+collapse 1 5
burn+denied 1 -2 10 3
burn+dirt 1 10 16 -5
burn+door 1 4
burn+fall 1 5
burn+fitting 1 7
burn+floor 1 6 16 -2
burn+lamp 1 -19 10 28 16 -2
burn+much 1 3 2 -2
burn+person 1 3
burn+room 1 15 10 -2 16 -2
burn+safety 1 9 18 -2
burn+smell 1 2 2 6 10 -2 16 -2
burn+smoke 1 6 2 -2
burn+socket 1 -2 2 3
burn+tobacco 1 9 14 -2 16 -2
burn+way 1 3 2 -3 10 5 16 -2
burn+we 1 7 10 5 16 -3
burn+wire 1 5 2 -4
burnt+cellar 1 4 2 -2
burnt+door 10 11 14 -2
burnt+entrance 2 -7 10 7
burnt+fall 10 2
burnt+floor 10 3
burnt+heater 0 9 11 -4
burnt+hot 1 2
burnt+ill 0 6 11 -3
burnt+lamp 2 -4 10 17 14 -2 18 -2
burnt+much 1 7 16 -2
burnt+noise 1 3
burnt+not-open 1 2
burnt+past 1 5
burnt+person 10 3
burnt+pipe 1 4
burnt+power 2 -5 10 5
burnt+routine 10 2
burnt+smell 1 16 16 -4
burnt+smoke 1 3
burnt+socket 1 -2 2 14 10 -6
burnt+way 1 7 10 3 16 -5
burnt+we 1 5 10 2 16 -3
burnt+wire 1 -2 2 7
burst+door 8 5
burst+gush 7 7 9 -2
burst+heater 7 18 11 -9
burst+intruder 8 5
burst+little 7 -2 9 2
burst+masonry 6 20 14 -7 18 -4
burst+much 6 23 10 -2 14 -4 17 -3 18 -3
burst+not-hold 8 5
burst+paper 18 11
burst+past 7 -12 9 16
burst+pipe 7 8 9 4
burst+squeak 6 23 7 -3 10 -2 14 -4 17 -3 18 -3
burst+water 7 9 9 -5
burst+way 7 9 9 -9
burst+we 7 2
cabin+calling 5 7 12 -4
cabin+denied 5 -3 10 -8 12 12
cabin+dirt 5 2 12 -5 16 6
cabin+fire 1 12 12 -6 18 -2
cabin+fitting 12 -5 16 7
cabin+floor 5 3 10 -2 12 3
cabin+heater 5 17 11 -3 12 -9 16 -3
cabin+help 5 8 12 -4
cabin+inside 5 8 12 -7
cabin+lamp 5 -7 10 2 12 13
cabin+lift 0 -2 3 -2 4 -2 5 5 6 -2 7 -2 9 -3 10 -3 11 -3 12 9 13 -2 14 -3 15 -3 16 12 17 -3 18 3
cabin+loose 5 3 12 -2
cabin+not-leave 5 6 12 -4
cabin+not-move 5 15 12 -11
cabin+person 5 4 10 -3 11 -2 12 8 16 16 17 -2 18 -9
cabin+piece 5 7 12 -3
cabin+railing 5 -2 12 6 18 -4
cabin+ringing 5 20 12 -9 16 -4
cabin+routine 5 -2 12 6 18 -4
cabin+smell 5 -2 12 -12 16 24 18 -2
cabin+spark 2 13 12 -8
cabin+stuck 5 2 12 4
cabin+tobacco 5 -2 12 -7 16 10
cabin+trapped 5 6 12 -4
cabin+we 5 13 10 -4 12 -18 16 -3 18 20
calling+help 3 9 5 8 12 -3 17 -7 18 -2
calling+lift 5 28 12 -11 17 -5 18 -2
calling+noise 17 9 18 -2
calling+person 3 9 4 -2 5 12 9 -4 10 -2 11 -2 12 -6 13 -2 14 -3 15 -2 16 -3 17 21 18 -9
calling+pipe 7 -2 9 38 10 -2 11 -2 14 -3 15 -2 16 -2 17 -9 18 -5
calling+room 17 5
calling+tobacco 9 -2 14 -2 16 -5 17 21 18 -4
calm 0 -10 1 -10 2 -7 3 -8 4 -8 5 -6 6 -5 7 -6 8 -7 9 7 10 5 11 5 14 12 15 8 16 5 17 2 18 27
ceiling+cellar 2 5 6 14 7 -2 10 -2 14 -6 18 -3
ceiling+collapse 6 11 14 -7
ceiling+crack 14 20 15 -2 18 -3
ceiling+dirt 0 -3 6 -2 9 -2 11 -2 14 -6 15 -2 16 29 18 -4
ceiling+drip 6 -3 7 17 9 -12
ceiling+fall 4 -2 6 28 7 -2 14 -11 16 -2 18 -2
ceiling+fire 1 7 18 -2
ceiling+fitting 14 3
ceiling+flood 7 -5 14 8
ceiling+flow 2 3 7 6 9 -2
ceiling+gush 7 8
ceiling+heater 0 -2 1 3 6 -2
ceiling+hiss 7 4
ceiling+ill 0 -2 16 2
ceiling+lamp 2 13 7 -6 9 -3 10 -2
ceiling+loose 1 2 2 4 6 5 7 3 9 -3 10 -3 14 -3
ceiling+masonry 6 20 7 -2 14 -5 18 -3
ceiling+much 0 -2 6 2 7 9 9 -2 14 -3
ceiling+nobody 7 2
ceiling+not-open 7 2
ceiling+past 7 -5 14 10
ceiling+person 6 -2 17 3
ceiling+piece 6 9 14 -4
ceiling+room 1 2 2 -2 6 18 7 6 9 -6 14 -5 18 -2
ceiling+smell 0 -3 16 4
ceiling+smoke 1 5 6 -3
ceiling+spark 2 -9 6 12
ceiling+stuck 6 5 14 -3
ceiling+surface 6 -3 7 -7 9 -3 14 26 16 -2 18 -3
ceiling+tobacco 16 2
ceiling+wall 6 -5 14 8
ceiling+water 2 6 9 -5 14 6
ceiling+way 1 4 6 -2
ceiling+we 6 -3 17 4
ceiling+wet 7 4
ceiling+wire 2 17 6 -8 10 -3
cellar+cold 11 2
cellar+collapse 4 3
cellar+dirt 5 2
cellar+door 1 -3 5 21 6 -2 7 -3 8 -4 9 -3 10 -4 11 -3 12 -2 13 -3 14 21 15 -5 16 -5 17 -4 18 4
cellar+drip 9 16 18 -4
cellar+fall 5 19 14 -11 18 -2
cellar+fire 0 7 1 19 13 -3 16 -3 18 -10
cellar+fitting 5 2 8 -3 14 15 18 -4
cellar+flood 7 18 14 -2 16 -3 18 -3
cellar+floor 14 5
cellar+gas 0 12 17 -2 18 -4
cellar+heater 2 -2 5 2 7 6 10 -2 11 -11 14 -5 15 -2 16 11 17 -2 18 12
cellar+hot 1 3
cellar+intruder 9 -2 10 -2 14 -3 15 31 16 -2 18 -9
cellar+key 15 8 18 -2
cellar+lamp 1 -4 9 -2 10 24 11 -2 14 -2 16 -2 18 -5
cellar+leave 5 15 14 -8
cellar+lift 5 -4 10 -2 12 22 16 -2 18 -5
cellar+little 1 3
cellar+loose 2 3 6 -6 14 -2 18 9
cellar+lying 9 -2 10 -3 16 23 18 -9
cellar+masonry 6 18 7 -2 14 -6 18 -2
cellar+meter 2 -7 7 -3 9 -9 18 25
cellar+much 1 5 4 -4 6 2
cellar+noWater 7 -3 9 34 10 -2 11 -4 14 -3 15 -2 16 -3 18 -8
cellar+noise 0 2 1 4 2 -2 17 -2
cellar+not-close 5 4
cellar+not-hold 5 -4 12 12 18 -2
cellar+not-leave 5 2
cellar+open 11 2
cellar+past 7 3
cellar+person 4 -3 5 -2 6 -7 7 20 9 -2 10 -3 14 -3 15 -2 16 -4 17 -2 18 11
cellar+pest 10 -2 16 19 18 -8
cellar+piece 14 7
cellar+pipe 7 -2 9 14 11 2 18 -4
cellar+power 9 -2 10 25 14 -3 16 -2 18 -9
cellar+routine 7 -3 9 -2 11 4 18 6
cellar+safety 14 5
cellar+smell 0 11 1 -7 2 -2 7 -2 9 -7 10 -2 11 -2 14 -2 15 -2 16 31 18 -8
cellar+smoke 1 15 4 -4 16 -2 18 -3
cellar+spark 1 3 2 10 18 -5
cellar+squeak 5 7
cellar+stop 7 -3 18 12
cellar+stuck 5 -3 7 -2 9 -2 10 -3 13 -2 14 35 15 -2 16 -3 18 -9
cellar+sulphur 0 4 16 -2
cellar+surface 7 -2 14 2 16 -2 18 10
cellar+trapped 5 7 18 -2
cellar+tree 6 2
cellar+wall 14 7 18 -2
cellar+water 0 -2 1 -2 2 -4 5 -2 7 43 9 -17 10 -3 11 -4 12 -2 13 -2 14 -4 15 -2 16 -4 17 -2 18 11
cellar+we 0 4 1 -3 3 -2 4 -2 5 4 6 -2 7 4 8 -2 9 -3 10 13 11 -4 14 -8 15 -5 16 8 17 -4 18 2
cellar+wet 7 -4 9 -2 11 -5 14 -5 16 18 18 7
cellar+wire 2 9 6 -2 10 -4
close+cold 5 19 11 -3 14 -2 15 -2 18 -6
close+dirt 16 -8 18 17
close+door 5 5 6 -2 8 5 9 -2 10 -3 11 -2 12 3 13 -2 14 -3 15 -7 16 -2 17 -3 18 16
close+entrance 5 -2 10 -2 14 -7 15 -4 16 -3 17 21 18 8
close+fitting 8 -2 9 -2 14 17 15 5 18 -7
close+heater 11 9 18 -2
close+help 5 -3 12 9 18 -2
close+hot 11 9 18 -2
close+lift 5 -2 12 8 18 -2
close+little 15 9 18 -2
close+lock 10 -2 14 -6 15 8 16 -2 17 -2 18 11
close+paper 18 7
close+person 5 2
close+pipe 7 -2 9 2
close+room 8 12 14 -3 18 -2
close+squeak 15 9 18 -2
close+stuck 5 2
close+surface 14 -4 16 13 18 -3
close+tobacco 14 -4 16 13 18 -3
close+water 9 8 18 -2
close+we 5 8 9 -2 14 -7 15 -3 17 20 18 -8
close+wire 2 -2 9 -2 10 31 11 -2 14 -3 15 -3 17 -2 18 -10
close+work 5 -4 12 7 14 11 18 -5
cold+door 0 -2 11 3
cold+fall 0 -3 11 5
cold+fitting 8 -2 14 4
cold+flow 7 -5 9 5
cold+gas 2 -2 11 7 13 -2
cold+gush 7 -4 9 4
cold+heater 0 -3 9 -2 11 17 18 -2
cold+help 7 -2 11 9
cold+hot 7 -5 9 14 11 -2
cold+hotWater 11 8
cold+ill 0 -2 11 3
cold+little 11 10
cold+much 7 -4 9 2 11 6
cold+not-close 8 -3 14 6
cold+open 11 4
cold+person 0 -3 11 9 14 2
cold+pipe 7 -3 9 4 11 6 13 -2
cold+power 2 -2 11 6 13 -2
cold+room 8 -2 9 -3 10 -2 11 31 14 -2 15 -2 16 -2 18 -6
cold+routine 11 2
cold+water 7 -5 9 7 11 17 13 -2 14 -2 18 -4
cold+we 0 -3 5 -2 7 -4 11 32 14 -2 16 -2 18 -9
cold+wet 7 -4 9 4
collapse+fall 1 3 6 2 9 -2 10 -2 11 -2 13 -2 14 29 15 -2 16 -3 17 -2 18 -10
collapse+fitting 14 5
collapse+lying 4 3
collapse+person 4 16 18 -5
collapse+tobacco 1 9 14 -2 16 -2
collapse+way 4 2
crack+fall 6 -7 14 7
crack+floor 14 6
crack+little 14 11 18 -2
crack+loose 6 9 14 -8
crack+masonry 6 -5 14 16 18 -3
crack+much 6 2
crack+open 6 5 14 -4
crack+wall 6 -2 7 -2 9 -2 10 -2 11 -2 13 -2 14 31 15 -2 16 -4 17 -2 18 -5
crack+we 6 -2 14 15 18 -4
denied+dirt 11 -5 13 9
denied+drip 9 4 18 -2
denied+entrance 8 2
denied+fire 1 -4 13 7 18 -3
denied+gas 1 -4 13 7 18 -3
denied+heater 9 -2 10 -2 11 22 13 8 14 -2 16 -3 18 -12
denied+intruder 8 3
denied+lamp 1 -2 5 -2 9 -2 10 29 11 -3 12 5 14 -3 15 -2 16 -2 18 -11
denied+leak 9 2
denied+lift 5 -3 10 -8 12 12
denied+noise 17 21 18 -9
denied+not-close 8 3
denied+person 5 -3 12 9 18 -2
denied+power 10 -9 18 21
denied+routine 18 7
denied+we 5 -3 10 -8 12 12
dirt+door 5 5 8 -5 16 6
dirt+entrance 1 -2 6 -2 8 -4 14 -4 15 -2 16 31 17 -2 18 -6
dirt+fall 6 -6 14 -3 16 24 18 -3
dirt+fire 1 18 16 -8 18 -4
dirt+fitting 1 -2 5 2 12 -7 14 -2 16 15
dirt+flood 6 -2 7 -15 16 25
dirt+floor 14 -4 16 17 18 -2
dirt+flow 7 -3 9 3 16 3
dirt+gas 0 5 16 -4
dirt+heater 0 -2 7 4 9 -2 11 11 13 4 16 -9 18 -2
dirt+help 5 3
dirt+hot 9 16 16 -6 18 -2
dirt+ill 0 -2 16 2
dirt+inside 5 7 16 -2 18 -2
dirt+lamp 1 -4 10 7 16 -2
dirt+lifeless 4 8 16 -4
dirt+lift 5 2 16 6
dirt+loose 6 -2 9 14 16 -3
dirt+lying 4 4 7 -3 16 5
dirt+masonry 8 -5 12 6 14 -3 16 9 18 -2
dirt+much 0 -2 7 -2 16 9
dirt+nobody 11 -3 16 16 18 -4
dirt+not-move 5 2
dirt+not-open 5 4 14 23 16 -9 18 -6
dirt+not-work 5 4
dirt+open 6 5 16 -5
dirt+person 1 2 16 14 18 -6
dirt+pest 14 -2 16 17 18 -3
dirt+piece 6 -2 16 9
dirt+pipe 9 2
dirt+room 1 2 5 4 18 -2
dirt+routine 12 9 16 -7 18 6
dirt+smell 0 2 1 -2 7 -2 11 13 18 -3
dirt+smoke 1 10 16 -8
dirt+socket 1 -2 2 2
dirt+spark 1 -2 2 2
dirt+surface 16 2
dirt+tobacco 16 2
dirt+trapped 5 8 16 -2
dirt+tree 11 -3 16 16 18 -3
dirt+wall 1 4 12 10 16 -7 18 -2
dirt+water 7 7 9 -2 16 -3
dirt+way 1 -4 7 -2 9 -2 11 -2 14 -4 15 -2 16 28 18 -7
dirt+we 0 -2 1 15 5 5 6 -2 7 -2 9 -2 10 -3 11 -2 12 -2 13 -2 14 -3 15 -2 16 -2 17 -2 18 8
dirt+wet 7 2 9 -3 14 -3 16 11
door+entrance 1 -2 5 -2 6 -2 8 23 9 -2 10 -2 11 -2 12 -2 13 -2 15 -2 18 -5
door+fall 0 -4 1 -2 5 10 6 -2 9 -2 10 -2 11 2 13 -2 14 17 15 -3 16 -2 17 -2 18 -5
door+fitting 0 -2 1 22 2 -4 5 2 6 -2 8 11 9 -2 10 -2 11 -2 12 -2 13 -2 15 -3 16 -2 17 -3 18 -5
door+floor 14 7
door+flow 7 4
door+gush 7 5 9 -5
door+heater 0 -2 5 4 11 5 14 -2
door+help 5 8 12 2 18 -3
door+hold 6 30 10 -2 14 -5 15 -2 16 -2 17 -2 18 -7
door+hot 1 7 2 -4 11 6 14 -2
door+ice 6 9
door+ill 0 -2 11 3
door+inside 5 2 12 -2 13 2
door+intruder 8 18 14 -7 15 -3 17 -2
door+key 5 -4 14 -4 15 9 16 -2 17 -3 18 13
door+lamp 2 8 10 7 14 -2 17 -2 18 -2
door+leak 7 2 9 -3 13 5
door+leave 5 15 14 -8
door+lift 5 4 8 -3 12 19 14 -8 18 -2
door+little 13 8
door+lock 5 -2 8 6 14 -3 15 -8 18 15
door+loose 5 -2 9 -5 10 -2 11 -2 14 32 15 -3 16 -2 17 -2 18 -5
door+masonry 8 -5 16 7
door+much 6 6 7 3 9 -2 14 -9 17 12
door+nobody 5 -6 12 6
door+noise 2 -3 8 2 14 -3 17 16 18 -2
door+not-close 8 -9 12 8 13 2 14 18 15 -2 17 -2
door+not-hold 8 5
door+not-leave 5 11 18 -2
door+not-open 5 12 9 -3 10 -2 11 -2 12 -4 13 6 14 -5 15 5 17 -2 18 4
door+not-rise 4 2
door+not-work 5 14 8 -3 10 -2 12 -2 13 -2 14 8 15 -3 18 -3
door+open 5 -6 8 -2 12 6 14 9 18 -2
door+past 14 -4 16 23 18 -8
door+person 0 -2 1 -4 3 -3 5 12 9 -2 10 -2 12 -2 14 -5 16 2 17 2 18 9
door+piece 5 -4 12 3 14 6
door+ringing 1 12 15 -6
door+room 1 -2 5 13 8 10 9 -2 10 -3 11 -2 12 -2 13 -2 14 3 15 -3 18 -5
door+safety 14 10
door+smoke 16 8
door+spark 1 9 10 -4 14 -2 17 2
door+squeak 5 3 6 -2 8 -2 9 -2 10 -3 11 -2 12 -2 13 -2 14 -8 15 -3 16 -3 17 39 18 -5
door+stuck 5 -5 12 2 13 6 14 10 18 -3
door+surface 1 9 16 -4
door+threat 3 26 5 -2 14 -3 15 -2 17 -2 18 -5
door+trapped 5 3
door+water 7 2
door+way 8 2 10 -2 16 21 17 -3 18 -8
door+we 1 -2 3 3 5 27 9 -2 11 -2 14 -8 15 4 16 -2 17 -3 18 -6
door+wet 7 3 9 -3
door+work 5 -4 12 7 14 11 18 -5
drip+fitting 7 -2 9 4
drip+floor 7 -2 9 3
drip+flow 7 4 9 -4
drip+gush 7 4 9 -4
drip+heater 9 -6 11 22 14 -2 18 -3
drip+leak 7 -3 9 19 14 -2 17 -2 18 -3
drip+little 7 -2 11 12
drip+loose 6 -4 7 11 9 -6
drip+much 7 5 9 -4
drip+not-stop 9 8
drip+open 7 -3 9 4
drip+pipe 7 -3 9 14 11 2 18 -3
drip+room 7 6 9 4 18 -3
drip+socket 2 14 9 -5 10 -4
drip+surface 9 3
drip+water 2 3 6 -2 7 4
drip+we 9 4 18 -2
drip+wet 7 -5 9 10
drip+work 7 -2 9 3
entrance+fall 6 3 8 3 14 -2
entrance+fire 1 5
entrance+fitting 8 38 14 -22 15 -2 18 -3
entrance+floor 14 5
entrance+ice 6 16 18 -2
entrance+intruder 8 13 15 -2 16 -3
entrance+key 9 -2 10 -2 11 -2 14 -6 15 34 16 -2 17 -2 18 -9
entrance+lamp 2 -6 8 -4 10 22 14 -2 16 -2 18 -3
entrance+lock 8 12 15 -4 16 -2
entrance+loose 6 12 8 -3 14 -2 16 -2
entrance+lying 16 6
entrance+masonry 6 18 8 9 14 -10 16 2 18 -7
entrance+much 8 -2 14 11 15 -2 16 -2 17 9 18 -5
entrance+noise 8 -12 17 13
entrance+not-close 8 18 12 -2 14 -10 15 -2 17 7
entrance+not-open 15 7
entrance+not-work 8 4 14 -3 15 8 18 -2
entrance+open 6 -2 11 -2 14 30 15 -2 16 -4 17 -4 18 -7
entrance+person 1 2 3 15 5 -2 6 -2 8 3 10 -2 14 -4 15 -2 16 -3 17 -4 18 7
entrance+power 2 -5 10 5
entrance+room 8 3
entrance+spark 17 2
entrance+squeak 6 -2 8 -3 9 -2 10 -3 11 -2 12 -2 13 -2 14 30 15 -3 16 -2 18 -6
entrance+surface 14 9 18 -2
entrance+threat 3 23 14 -3 18 -7
entrance+tree 6 4 8 -2
entrance+way 16 5
entrance+we 1 3 5 -2 14 -3 15 -2 16 9 17 16 18 -11
entrance+weapon 3 11 18 -8
entrance+work 14 12 18 -3
fall+fitting 1 -4 4 20 5 3 6 -2 9 -2 10 -2 11 -2 14 8 15 -2 16 -2 17 -2 18 -5
fall+flood 6 -2 16 5
fall+flow 7 -4 9 4
fall+gush 7 -4 9 5
fall+heater 0 -3 7 7 9 -6 11 17 14 -3 16 -2 18 -3
fall+help 6 15 14 -4 18 -3
fall+ice 6 4
fall+ill 0 -2 11 3
fall+injured 4 15 18 -4
fall+lamp 6 -2 10 23 11 -2 14 -4 16 -2 18 -4
fall+leak 7 -2 9 2
fall+leave 5 15 14 -8
fall+loose 6 4 14 -3
fall+lying 16 3
fall+masonry 4 -3 6 14 14 6 16 -3
fall+much 6 -2 7 -3 9 6 16 3
fall+nobody 16 2
fall+noise 6 -2 17 4
fall+not-close 8 4
fall+not-leave 5 7 14 -2
fall+not-rise 4 6
fall+not-stop 6 -2 7 4
fall+open 14 8 16 -4
fall+past 6 3
fall+person 0 -3 4 20 5 -2 6 -6 10 4 14 -8 16 -4 18 8
fall+piece 4 -2 6 13 14 -3
fall+pipe 0 24 6 -4 7 19 9 -7 10 -2 11 -3 14 -4 15 -2 16 -2 17 -2 18 -7
fall+railing 4 -2 6 19 14 -5
fall+room 1 3 6 -8 14 16 16 -3
fall+routine 10 4
fall+smoke 1 9 16 -6
fall+socket 2 4 10 -3
fall+soon 6 9 14 -2 16 -3
fall+spark 17 2
fall+surface 14 16 18 -3
fall+tobacco 1 9 14 -2 16 -2
fall+tree 4 -2 6 14 14 -3 18 -2
fall+wall 6 27 7 2 9 -2 10 -2 14 -8 15 -2 16 -4 17 -2 18 -4
fall+water 6 -3 7 -2 9 10
fall+way 4 3 6 16 7 4 9 -4 11 -2 14 -4 18 -4
fall+we 0 -2 4 -2 7 18 9 -3 16 -2 17 3 18 -6
fall+wire 2 2
fall+work 6 -4 9 5
fire+fitting 1 3
fire+flood 1 -9 7 -6 18 18
fire+flow 1 4
fire+gas 1 -13 13 19 18 -3
fire+heater 0 2 1 10 11 -4 18 -4
fire+help 1 -4 18 5
fire+ill 0 3 1 -2
fire+lift 1 12 12 -6 18 -2
fire+little 1 3
fire+meter 1 -6 2 10 18 -3
fire+much 1 2
fire+open 1 8 18 -3
fire+paper 1 -9 18 12
fire+past 1 -4 18 5
fire+person 0 2 1 11 16 -3 18 -4
fire+room 1 7 18 -2
fire+smell 0 13 1 -9 16 -2
fire+smoke 1 -18 18 18
fire+socket 2 3
fire+spark 1 -7 2 12 18 -3
fire+wall 1 5 16 -3
fire+way 1 12 18 -4
fire+we 0 6 1 13 16 -2 18 -7
fitting+flood 7 -4 14 15 18 -8
fitting+floor 6 5 9 5 14 -4
fitting+flow 7 2 9 -2 14 5
fitting+gas 0 4
fitting+heater 2 2 5 6 11 2 14 -2
fitting+hot 1 11 2 -5 14 -2
fitting+key 14 -3 15 11 18 -3
fitting+leak 7 -4 9 7 14 3
fitting+lift 12 -5 16 7
fitting+little 7 -2 9 4 10 -2 14 13 15 -2 18 -2
fitting+lock 8 -4 14 -14 15 31 18 -2
fitting+loose 2 3 6 -2 9 -3 10 -3 11 -2 14 20 15 -2 18 -2
fitting+masonry 6 5 14 -3
fitting+meter 2 6
fitting+much 1 2
fitting+noise 14 -4 17 15 18 -2
fitting+not-close 1 -2 8 -3 9 -2 11 -2 14 25 15 -2 16 -2 18 -3
fitting+not-leave 5 13 14 -4 18 -2
fitting+open 0 4 11 9 14 -3 18 -2
fitting+past 7 -4 14 16 18 -7
fitting+person 0 2 1 26 4 15 5 -2 8 -3 9 -2 10 -2 11 -2 14 -9 15 -3 16 -3 17 -3 18 -7
fitting+piece 14 14 18 -2
fitting+room 8 -3 11 -2 14 14 16 -2
fitting+routine 7 -4 14 15 18 -8
fitting+smell 0 2
fitting+smoke 1 9 16 -2
fitting+soon 6 2
fitting+spark 1 7 14 -2
fitting+squeak 5 6 14 -2
fitting+stuck 5 -2 9 -3 10 -2 11 -2 13 -2 14 30 15 -3 16 -2 18 -5
fitting+surface 14 17 18 -2
fitting+trapped 5 3
fitting+tree 14 18 18 -4
fitting+wall 2 6
fitting+water 7 3
fitting+way 0 4 1 -2 9 -2 14 10 18 -2
fitting+we 0 3 1 -2 5 3 9 3 11 4 16 2 18 -3
fitting+wet 7 -3 9 10 14 -2
fitting+wire 2 4
flood+much 7 10 18 -2
flood+not-open 7 3 9 -2
flood+not-stop 7 5 9 -2
flood+paper 7 4 18 -2
flood+past 7 -8 14 7 18 12
flood+person 7 6 17 -2
flood+room 7 22 13 -3 18 -8
flood+routine 7 -3 14 10 18 -5
flood+socket 2 14 7 -6 10 -4
flood+surface 7 -5 14 8
flood+tree 16 3
flood+water 7 6
flood+way 6 -2 7 19 14 -2 16 -3 18 -3
flood+we 7 19 16 -2 17 -2 18 -4
floor+flow 7 8 9 -2
floor+gush 7 8 9 -5
floor+heater 1 2 7 -6 9 8 11 -2 14 -4 16 4
floor+injured 14 -3 16 6
floor+lamp 12 2
floor+leak 7 -5 9 8 14 -2
floor+lift 2 -2 5 9 9 -2 10 -3 12 15 14 -3 16 -2 18 -4
floor+little 5 -2 7 -5 9 10 11 -2 12 8 14 3 16 -2 18 -3
floor+loose 1 3 6 -2
floor+masonry 6 4 14 -2
floor+much 6 -3 7 15 9 -7
floor+not-move 5 17 12 -11 18 -2
floor+not-stop 6 -2 7 4
floor+open 7 3
floor+past 14 -3 16 6
floor+person 2 -4 3 -4 5 2 16 3 17 17 18 -6
floor+piece 5 3
floor+power 7 5 9 -4
floor+room 7 10 9 -5
floor+routine 2 -2 12 7
floor+safety 14 3
floor+sewage 7 10 9 -4
floor+shock 2 -3 12 10 18 -2
floor+smell 1 3
floor+smoke 1 3 6 -2
floor+spark 2 -8 17 17 18 -2
floor+squeak 5 -2 7 -2 9 -3 10 -4 11 -2 12 -2 13 -2 14 39 15 -3 16 -3 17 -4 18 -7
floor+stuck 5 3
floor+surface 11 -2 14 -4 16 9
floor+wall 6 -2 7 4
floor+water 9 3
floor+way 6 2 10 2 11 -2 14 -6 16 12 18 -2
floor+we 2 -2 5 8 9 2 18 -2
floor+wet 7 5 9 4 11 -2 14 -5 16 6
flow+gush 7 6
flow+heater 0 3 1 2 7 2 9 -3 11 8 17 -2 18 -3
flow+hot 7 -5 9 8
flow+ill 0 3
flow+injured 4 10 18 -3
flow+key 2 12 15 -6
flow+lamp 2 12 7 -4 9 -2 10 -3
flow+leak 7 4 9 -2
flow+leave 7 4 9 -4
flow+lift 12 5
flow+little 7 -2 9 3
flow+lying 7 -2 16 2
flow+much 17 4
flow+noise 0 2 7 -4 17 5
flow+not-close 7 3
flow+not-open 7 3
flow+not-work 12 5
flow+open 17 4
flow+person 3 3 4 4 7 -11 16 -3 17 18 18 -4
flow+room 7 7
flow+sewage 7 7
flow+smell 7 -2 16 2
flow+smoke 1 10 13 -7
flow+socket 2 7 9 -2 10 -2
flow+spark 2 12 15 -6
flow+surface 14 5
flow+wall 7 4 9 -2
flow+water 2 6 7 18 9 -10 10 -2 11 -2 17 -2
flow+way 7 7 9 -11 16 -2 17 16
flow+we 3 3 5 -2 7 -6 9 5 11 7 12 5 17 -2 18 -5
flow+weapon 3 7 18 -4
flow+wet 7 6 9 -6
flow+work 7 -5 9 6
gas+gush 0 10 2 -2 10 -5
gas+heater 0 -3 11 21 15 -4 18 -6
gas+help 11 3
gas+hiss 0 5
gas+hot 11 3
gas+key 11 9 15 -3 18 -2
gas+lamp 10 -5 13 12 18 -2
gas+leak 0 14 13 -8
gas+little 0 2
gas+meter 10 -2 11 -2 14 -2 18 16
gas+monoxide 0 4 1 -2
gas+much 0 5 16 -3
gas+noise 0 3 17 -2
gas+not-stop 0 9 13 -3
gas+not-work 13 6
gas+open 0 5
gas+paper 11 2 18 11
gas+person 0 16 9 -2 17 -2 18 -4
gas+pipe 0 11 9 -2 13 -2
gas+power 0 2 2 -2 10 -3 11 7
gas+ringing 0 4 1 -2
gas+room 11 2
gas+routine 18 10
gas+smell 0 17 13 -2 16 -4 18 -4
gas+spark 2 -5 13 8
gas+stop 18 8
gas+water 11 5
gas+way 0 6 16 -3
gas+we 0 19 17 -3 18 -4
gush+heater 7 3
gush+hiss 7 4
gush+hot 7 -4 9 4
gush+leak 7 3 9 -3
gush+leave 7 4 9 -4
gush+meter 2 -3 7 -3 10 12
gush+move 7 6
gush+nobody 7 4
gush+not-close 7 16 9 -11
gush+not-stop 7 3 9 -3
gush+open 7 5 9 -4
gush+person 7 -6 17 17
gush+piece 6 12 7 -7
gush+pipe 7 15 9 -9
gush+power 0 5 2 -6 7 -5 9 -3 10 15
gush+room 2 -3 7 9 10 8 17 -2
gush+wall 7 9 9 -2 17 -2
gush+water 7 14 9 -11
gush+way 7 3 9 -3
gush+we 6 9 7 -2 9 3
gush+wet 7 6 9 -2
heater+help 7 -3 9 2 11 6 18 -3
heater+hiss 11 14 18 -2
heater+hot 0 -4 1 2 2 -2 9 -2 11 19 14 -2 18 -3
heater+hotWater 9 6 11 -6
heater+ill 0 14 1 -3 11 -2
heater+injured 4 4 11 11 14 -5 16 5 18 -6
heater+key 11 14 15 -5 18 -3
heater+lamp 0 4 11 -3
heater+leak 7 5 9 -9 11 14 13 -2 14 7 16 -2 18 -3
heater+lifeless 0 17 4 -14 11 -2
heater+lift 5 17 11 -3 12 -9 16 -3
heater+little 9 -3 11 11 14 10 15 -2 16 -2 18 -3
heater+loose 1 3 2 5 6 -4 10 -2 11 10 14 -3 18 -2
heater+lying 6 -2 16 5
heater+masonry 4 7 6 2 11 -2 14 -2
heater+much 0 -4 1 2 4 5 7 2
heater+noWater 7 -5 9 16 11 -5 18 -2
heater+nobody 11 -4 16 8 18 -2
heater+noise 0 3 1 2 2 -2 9 -2 11 23 17 -13 18 -2
heater+not-stop 11 10
heater+not-work 9 -3 10 -3 11 31 12 -2 13 -2 14 -2 15 -2 16 -2 18 -7
heater+open 11 10 14 -2
heater+paper 0 -3 11 3
heater+past 11 -2 14 -3 16 11
heater+person 0 14 1 -2 4 -11 5 9 11 12 12 -6 16 -2 18 -6
heater+piece 6 3 14 3
heater+pipe 0 -2 2 -4 11 18 17 -2
heater+power 0 -4 11 4
heater+rise 0 2
heater+room 0 24 9 -2 10 -2 11 -5 16 -2 18 -3
heater+routine 9 -2 10 -2 11 31 14 -3 15 -2 18 -13
heater+shock 2 5 11 -2
heater+smell 0 4 11 12 16 -12
heater+smoke 1 14 6 -3 16 -6
heater+socket 2 3 11 -2
heater+spark 2 -4 11 8
heater+squeak 5 9 14 -4
heater+stuck 14 4
heater+sulphur 0 6 11 -3
heater+surface 11 -2 14 3 16 5
heater+tree 11 -4 16 10 18 -2
heater+wall 2 4
heater+water 0 2 7 18 11 -6 16 -2 18 -4
heater+way 1 6 7 6 9 -4 11 -3 14 -4 16 3
heater+we 0 15 4 -9 5 4 11 7 14 -3 18 -4
heater+wet 11 -9 14 -4 16 28 18 -5
heater+wire 2 7
heater+work 0 9 11 -6
help+hiss 3 3
help+hotWater 9 9 11 -4 18 -2
help+lamp 10 15 18 -4
help+lift 5 20 12 -3 18 -4
help+little 9 6 11 -5
help+much 7 -4 9 8 11 5 18 -4
help+noWater 7 -3 9 8 18 -2
help+nobody 9 4 18 -2
help+not-move 5 2
help+not-open 5 8 12 -3
help+not-work 11 5 18 -3
help+past 1 -5 9 2 12 5 18 4
help+person 3 13 5 5 9 12 12 -3 17 -8 18 -9
help+pipe 7 -3 9 9 11 -2
help+power 11 3
help+ringing 3 5 17 -2
help+room 3 2 5 -2 9 -3 10 -2 11 30 14 -2 15 -2 18 -13
help+wall 3 12 17 -7 18 -2
help+water 7 -4 9 5 11 2
help+way 6 14 14 -4 18 -4
help+we 3 6 9 13 11 -2 18 -10
help+work 5 -3 12 9 18 -2
hiss+ill 0 11 9 -2 18 -2
hiss+person 3 14 17 -6 18 -5
hiss+pipe 0 28 7 -2 9 -4 10 -2 11 -2 14 -2 15 -2 18 -4
hiss+ringing 3 3
hiss+room 7 2
hiss+water 0 19 9 -2 13 -8 18 -2
hold+hot 2 2
hold+person 6 11 14 -2 16 -5 17 -2 18 12
hold+routine 10 -2 15 -2 18 14
hold+way 6 -4 16 -5 17 -2 18 21
hot+lamp 2 2 9 -2 10 18 11 -3 14 -2 18 -4
hot+loose 9 10 16 -4
hot+masonry 2 3
hot+much 7 -4 9 4
hot+noise 1 4 2 -2
hot+person 11 6 13 -2
hot+pipe 0 -5 11 8
hot+power 0 -3 11 6
hot+room 0 -3 2 2 11 3
hot+smell 1 2 2 2 10 -3
hot+socket 2 13 10 -6
hot+spark 1 14 2 -7 14 -2
hot+squeak 2 5
hot+water 7 -5 9 6
hot+we 0 -2 7 -4 9 5 11 3
hot+wet 7 -4 9 4
hotWater+little 11 8
hotWater+much 9 6 11 -3
hotWater+paper 18 2
hotWater+past 9 4 18 -2
hotWater+person 9 4 18 -2
hotWater+pipe 9 4 18 -2
hotWater+we 9 14 11 -8 18 -3
ice+much 6 10
ice+way 6 13 16 -2
ill+lamp 0 4 11 -3
ill+move 18 6
ill+much 0 -6 11 5 16 2
ill+nobody 0 -2 11 3
ill+noise 0 5 11 -2 17 3 18 -2
ill+person 1 -2 11 4
ill+pipe 0 11 9 -2 18 -2
ill+rise 0 4 11 -3
ill+routine 18 4
ill+smell 16 3
ill+water 0 3
ill+we 0 7 11 -4 18 3
ill+work 0 8 11 -5
injured+masonry 4 8 11 -2
injured+much 4 15 11 -2 18 -3
injured+paper 4 -7 18 8
injured+past 11 -2 14 -4 16 9
injured+person 4 4 18 4
injured+surface 11 -2 14 -4 16 9
injured+wall 4 4
injured+way 4 6 11 -2 14 -4 16 7 18 -2
injured+we 4 -12 18 16
inside+lift 12 2
inside+loose 5 25 6 -3 9 -2 10 -2 14 -2 15 -2 18 -6
inside+nobody 5 -14 12 16
inside+not-open 5 6 13 2 16 -2 18 -2
inside+not-work 5 7 16 -2 18 -2
inside+person 5 8 12 -6
inside+piece 12 -2 13 4
inside+stuck 12 9 13 3 14 -2 18 -3
inside+we 5 43 6 -2 9 -2 10 -2 11 -2 12 -7 13 -2 14 -3 15 -2 16 -2 17 -2 18 -9
intruder+lock 8 5 15 -2
intruder+noise 8 7 17 -3
intruder+not-close 8 20 14 -9 15 -2 17 -2
intruder+not-hold 8 5
intruder+not-work 8 7 15 -3
intruder+wall 8 2
intruder+way 3 5 8 4 17 -3
intruder+we 8 7 17 -3
intruder+weapon 3 9 8 -3
key+leave 15 13 18 -3
key+lock 8 2
key+loose 9 -2 10 -2 14 -3 15 22 18 -5
key+not-close 8 2
key+not-open 5 -2 14 -3 15 19 18 -5
key+not-work 9 -2 10 -3 11 -2 12 -2 13 -2 14 -3 15 26 18 -4
key+person 2 -6 5 -2 15 -9 17 -4 18 29
key+room 15 13 18 -2
key+routine 15 16 18 -8
key+shock 2 8 15 -4
key+spark 1 -2 2 7 15 12 17 -3 18 -3
key+squeak 10 34 14 -4 15 -15 17 -2 18 -3
key+trapped 5 5 15 -4
key+we 5 2 10 -2 14 -2 15 21 18 -8
lamp+lift 5 -7 10 13 12 9 15 -2 16 -2 18 -2
lamp+much 0 2
lamp+not-move 5 13 12 -11
lamp+not-work 10 18 15 -3 18 -2
lamp+person 5 -4 10 5 12 12 18 -4
lamp+pipe 9 -5 10 22 11 -2 14 -2 15 -2 18 -3
lamp+power 2 -5 10 5
lamp+room 2 2 10 12 14 -2 18 -2
lamp+routine 10 2
lamp+shock 2 8 10 -5
lamp+smell 0 2 1 6 2 3 10 -6 16 -2
lamp+smoke 1 7 10 -3 16 -2
lamp+socket 2 7
lamp+soon 10 3 18 -2
lamp+spark 2 18 10 -9 17 -2
lamp+squeak 10 4
lamp+stuck 5 -13 10 2 12 14
lamp+touch 2 3 10 -3
lamp+tree 10 -10 14 25 18 -7
lamp+water 2 18 7 -6 9 -4 10 -4
lamp+way 1 -3 6 -2 9 -2 10 39 11 -2 12 -2 14 -3 15 -2 16 -4 17 -2 18 -7
lamp+we 1 -6 10 17 11 -3 12 3 16 -2 18 -3
lamp+wire 2 4 10 -3
leak+little 7 -4 9 3 13 4 14 10 18 -2
leak+much 7 6 9 3 11 -2
leak+past 14 2
leak+person 0 2
leak+pipe 7 -3 9 27 10 -2 11 -3 13 -2 14 -3 15 -2 16 -2 18 -4
leak+room 7 22 14 -5 16 -2 18 -4
leak+routine 0 2
leak+surface 9 -2 14 7
leak+water 9 -5 13 11
leak+way 7 3 9 -2
leak+we 7 -3 9 5
leak+wet 9 7 14 -3
leave+lift 5 16 12 -7 18 -4
leave+lock 8 19 15 -7 18 -3
leave+not-stop 7 3 9 -3
leave+socket 10 18 14 -2 18 -5
leave+wall 2 3 10 -2
leave+water 7 7 9 -6
leave+we 5 16 12 -7 18 -4
leave+wet 7 4 9 -4
leave+wire 2 5 10 -5
lifeless+lift 4 8 12 -2
lifeless+lying 4 10 16 -4
lifeless+person 0 12 1 -2 4 6 5 -2 11 -2 18 -2
lifeless+room 4 3
lifeless+way 0 -2 1 -3 4 14 16 -3
lifeless+we 0 8 1 -3 4 9 11 -2 18 -3
lift+little 5 -2 9 -2 12 13 14 -2
lift+loose 5 -2 12 10 18 -2
lift+masonry 12 7 16 -3
lift+move 12 6
lift+much 12 9 18 -2
lift+nobody 5 -14 12 28 18 -3
lift+noise 12 22 17 -12 18 -2
lift+not-close 8 -4 12 21 14 -10
lift+not-hold 5 -4 12 12 18 -2
lift+not-leave 5 6 12 -4
lift+not-move 5 11 9 -2 10 -2 11 -2 12 15 14 -2 15 -2 16 -2 18 -6
lift+not-open 5 12 12 -5 18 -2
lift+not-work 5 -3 9 -2 10 -3 11 -2 12 30 13 -2 14 -2 15 -2 16 -2 18 -5
lift+open 5 -4 12 5
lift+past 5 6 12 7 18 -6
lift+person 3 -2 4 2 5 17 9 -2 10 -3 11 -3 12 9 14 -2 15 -2 16 11 17 -4 18 -12
lift+piece 5 9
lift+railing 5 -2 12 6 18 -4
lift+ringing 5 20 12 -9 16 -4
lift+routine 5 -3 12 29 16 -3 18 -11
lift+shock 2 -2 12 7
lift+smell 5 -2 12 -13 16 25 18 -2
lift+smoke 1 12 12 -5 16 -2
lift+spark 2 13 12 -8
lift+squeak 5 -3 9 -2 10 -3 11 -2 12 32 14 -6 15 -2 16 -2 17 -2 18 -3
lift+stuck 5 12
lift+tobacco 5 -2 12 -7 16 10
lift+trapped 5 6 12 -4
lift+wall 12 7 16 -3
lift+way 5 -2 12 14 16 -4 18 -3
lift+we 2 -2 5 33 9 -2 10 -5 11 -2 12 -7 14 -2 15 -2 16 -4 17 -2 18 3
lift+work 5 -3 12 9 18 -2
little+lock 8 -2 9 -3 10 -3 11 -3 13 -2 14 -4 15 38 16 -2 17 -2 18 -7
little+loose 6 -2 9 -3 10 10 11 -2 14 10 15 -3 18 -3
little+past 7 -2 9 2
little+person 9 9 11 -8
little+pipe 7 -2 9 5
little+room 7 -3 9 2 11 4
little+smell 0 2
little+socket 10 13 14 -2
little+squeak 7 -3 10 28 11 -2 14 -8 15 4 17 -2 18 -6
little+wall 9 -2 14 12 16 -2
little+water 7 -5 9 6
little+we 7 -2 9 25 11 -7 14 -2 15 -2 18 -5
little+wet 7 -5 9 11 11 -2 14 6
little+work 7 -2 9 3
lock+not-close 5 -5 8 14 14 -2 15 -3
lock+not-hold 8 20 10 -2 15 -3 16 -3 18 -3
lock+not-leave 5 7 8 4 18 -2
lock+not-work 8 7 15 -3
lock+person 5 5
lock+room 5 2 8 7
lock+squeak 15 9 18 -2
lock+stuck 5 10 8 -3
lock+wall 8 2
lock+way 8 20 10 -2 15 -3 16 -3 18 -3
loose+masonry 6 -6 14 17
loose+much 6 7 14 -2
loose+nobody 5 -2 12 8
loose+noise 2 -6 10 6
loose+open 6 8 14 -8
loose+person 6 -4 18 9
loose+piece 6 2
loose+railing 6 11 14 -5
loose+room 14 8
loose+smoke 1 5 6 -3
loose+socket 2 -6 10 16 14 -2
loose+spark 2 -9 6 12
loose+squeak 6 2
loose+surface 6 -5 9 -2 14 18 18 -3
loose+tobacco 16 2
loose+tree 6 13 8 -3 14 -2 16 -2
loose+wall 2 8 6 4 10 -2
loose+water 6 -4 9 6
loose+way 2 -6 5 -2 6 31 7 -5 9 3 10 6 11 -2 14 -4 15 -2 16 -5 17 -2 18 -7
loose+we 1 -2 5 13 6 13 9 -3 10 -4 11 -2 12 5 14 -4 15 -2 16 -2 18 -8
loose+wire 2 4 6 -7 10 14 14 -2
lying+much 7 -3 16 3
lying+not-move 4 5 16 -2
lying+past 6 -2 16 5
lying+person 4 11 16 -2
lying+power 2 3
lying+smell 7 -2 16 2
lying+socket 2 6
lying+tree 16 3
lying+water 2 4
lying+way 4 9
lying+we 4 2 7 -3 9 -2 10 -3 16 23 18 -8
lying+wet 2 6 7 -3 16 2
lying+wire 2 33 9 -2 10 -6 11 -2 14 -3 15 -2 16 -3 18 -6
masonry+much 4 3 6 6 14 -3
masonry+not-work 13 7
masonry+open 6 7 8 4 14 -4 16 -5
masonry+person 6 5
masonry+piece 6 10 14 -7 16 8 18 -2
masonry+railing 6 5
masonry+room 6 -20 14 34 18 -3
masonry+routine 6 -3 9 -2 10 -2 11 -2 12 7 14 -5 15 -2 16 -5 18 20
masonry+socket 2 3
masonry+soon 6 28 9 -2 10 -2 14 -5 15 -2 18 -5
masonry+stuck 6 6 14 -3
masonry+surface 6 -3 14 3
masonry+wall 6 -2 12 5 14 3 16 -3
masonry+way 6 10 14 -2 16 -5
masonry+we 6 8 14 10 18 -6
meter+much 18 2
meter+paper 18 6
meter+person 18 2
meter+power 2 -3 7 -3 10 12
meter+routine 18 4
meter+smell 0 3
meter+spark 1 -6 2 14 18 -4
meter+sulphur 0 3 16 -2
meter+water 2 -13 7 -3 9 14 10 -2 18 13
meter+we 0 2
monoxide+ringing 0 12 1 -4
monoxide+room 0 9
monoxide+wall 0 3
move+much 12 6
move+routine 18 6
move+we 9 -2 10 -2 11 -2 14 -2 15 -2 16 -2 17 -2 18 20
move+wet 7 6
much+noWater 7 -4 9 14 18 -5
much+nobody 9 4 18 -3
much+noise 7 -4 17 6
much+not-rise 4 3
much+not-stop 6 -2 7 4
much+not-work 12 4
much+open 1 10 2 -4 6 -2 7 -3 14 15 15 -2 16 -2 18 -5
much+paper 11 -2 18 12
much+past 9 4 18 -2
much+person 1 5 4 -2 9 3 18 -2
much+piece 6 6 14 -3
much+pipe 6 -2 7 3 9 4
much+ringing 9 -3 10 -2 11 -2 14 -3 15 -3 16 -2 17 34 18 -9
much+room 1 2 6 3 7 14 9 -8 11 3 14 -3
much+smell 0 3 1 3 7 -2 9 -2 10 -2 11 -3 14 -2 16 19 17 -2 18 -4
much+smoke 1 16 2 -3 4 -4 16 -3
much+spark 1 11 2 -3
much+squeak 6 13 14 -11 17 13 18 -2
much+stuck 6 6 14 -3
much+tobacco 16 2
much+tree 6 5
much+wall 6 -2 7 4
much+water 7 16 9 -8
much+way 1 8 2 -3 7 2 9 -3 16 2
much+we 6 3 7 -4 9 10 11 -2 12 2 14 -2 18 -4
much+wet 7 8 9 -4
much+wire 1 5 2 -4
much+work 7 -5 9 6
noWater+nobody 9 4 18 -2
noWater+surface 9 -4 13 12 14 -3
noWater+water 7 -5 9 6
noWater+we 9 16 18 -6
nobody+not-move 5 -2 12 4
nobody+not-open 7 4
nobody+open 5 -6 12 6
nobody+past 14 2
nobody+person 7 7 17 -2
nobody+piece 12 2
nobody+ringing 1 -4 15 6
nobody+stuck 5 -13 12 14
nobody+tree 11 -2 16 12 18 -3
nobody+wall 7 4
nobody+way 16 3
nobody+we 0 -2 7 2 9 4 11 2 12 5 18 -5
noise+not-close 8 -6 17 9
noise+open 7 -4 17 6
noise+person 3 -4 5 -2 6 -2 9 -2 10 -2 11 -2 12 -2 13 -2 14 -2 15 -2 16 -2 17 35 18 -5
noise+pipe 11 8 17 -3
noise+room 3 -8 18 12
noise+smell 1 3
noise+socket 2 -6 10 6
noise+spark 1 4 2 -5 17 5
noise+squeak 17 3
noise+water 0 6 11 -2 17 -2
noise+way 8 7 17 -3
noise+we 0 2 6 -3 8 4 9 -2 10 -2 11 -2 14 -2 16 -2 17 23 18 -6
noise+weapon 3 -9 17 -4 18 14
noise+wire 2 -6 10 6
not-breathe+way 1 24 4 -17
not-breathe+we 16 2
not-close+not-leave 8 4 14 -2
not-close+not-open 7 3
not-close+not-work 8 -2 12 -2 14 11
not-close+person 14 5
not-close+room 5 -4 8 11 11 -2 12 -3 13 -2 14 16 18 -2
not-close+wall 8 2
not-close+water 7 3
not-close+way 8 2 14 10
not-close+we 5 3
not-hold+way 8 20 10 -2 15 -3 16 -3 18 -3
not-hold+we 5 -4 12 12 18 -2
not-leave+not-work 5 -15 18 25
not-leave+person 5 11 18 -2
not-leave+room 5 12 8 2 18 -4
not-leave+stuck 5 5 8 -2
not-leave+we 5 4
not-move+person 4 5 16 -2
not-move+way 4 3
not-move+we 5 11 12 -4 18 -2
not-open+not-work 5 20 10 -2 11 -2 13 -2 14 -3 16 -2 18 -4
not-open+past 1 5
not-open+person 1 6 5 2 16 -3 18 -2
not-open+piece 13 2
not-open+room 5 13 14 -2 18 -2
not-open+smell 1 2
not-open+smoke 1 7 16 -3 18 -2
not-open+stuck 13 2
not-open+water 7 4 9 -2
not-open+we 5 3 9 -3 16 -2 18 9
not-rise+person 4 3
not-stop+pipe 6 -2 7 20 9 -3 14 -2 18 -2
not-stop+wall 6 -4 7 6
not-stop+water 7 13 9 -12
not-work+person 11 5 18 -3
not-work+power 10 -4 13 9
not-work+room 5 17 10 -2 11 -2 13 3 14 -3 15 -2 18 -4
not-work+socket 2 -2 9 -3 10 32 11 -2 12 -2 13 -2 14 -3 15 -3 16 -2 18 -6
not-work+way 10 7
not-work+we 9 -2 10 8 11 5 12 5 16 -2 18 -6
open+person 0 3 1 -7 4 2 11 3 16 9 18 -3
open+piece 5 -4 12 5
open+pipe 11 2
open+power 7 5 9 -4
open+routine 11 2
open+smoke 1 -8 16 11
open+spark 1 15 2 -5 6 -2 18 -2
open+stuck 5 -4 12 5
open+water 7 3
open+way 0 3 1 2 6 7 16 -5
open+we 0 4 11 8 14 -3
open+wet 7 -3 9 4
open+work 14 12 18 -3
paper+person 4 -7 18 8
paper+power 0 -3 11 3
paper+room 7 6 18 -5
paper+routine 18 10
paper+safety 18 3
paper+shock 2 -13 18 17
paper+smell 0 4 18 -4
paper+smoke 1 -11 18 15
paper+soon 18 5
paper+threat 3 -7 18 12
paper+water 9 -10 18 22
paper+we 0 -3 3 -5 11 3 18 6
past+person 4 -7 5 16 9 2 12 -6 14 -2 18 5
past+piece 5 -14 12 15
past+pipe 7 -3 9 9 11 -2 18 -2
past+routine 4 -8 5 -2 7 -2 12 9 14 6 18 3
past+shock 12 2
past+smell 1 5
past+soon 6 4 16 -3
past+squeak 7 -2 9 2
past+stuck 5 -14 12 15
past+surface 7 -5 9 -2 14 8 16 5
past+tree 14 -3 18 9
past+wall 14 2
past+water 7 -3 9 4 14 6
past+way 12 3 14 -3 16 17 18 -6
past+we 4 -5 5 -7 9 2 12 10 18 7
person+piece 5 6
person+pipe 9 8 11 2 13 -2 18 -3
person+power 11 3
person+railing 6 5 12 3 18 -2
person+ringing 1 9 3 3 5 16 12 -8 15 -4 16 -4 17 -3 18 -2
person+room 1 3 3 8 5 2 8 -2 11 -2 14 2 17 -5 18 3
person+routine 3 -4 4 -4 5 -2 12 10 15 5 17 -2
person+safety 1 3
person+shock 2 11 10 -2 18 -3
person+smell 0 2
person+smoke 1 -10 4 -2 16 24 18 -3
person+socket 2 3 10 -2
person+soon 10 6 18 -3
person+spark 2 -12 15 14 17 9 18 -4
person+stop 18 6
person+stuck 5 10 12 -5
person+sulphur 14 -3 16 22 17 -3 18 -6
person+surface 1 6 7 -2 14 -4 16 -4 18 11
person+threat 3 8 18 -4
person+tobacco 5 -2 12 -6 16 19 18 -3
person+trapped 5 10 18 -3
person+tree 14 -2 18 7
person+wall 2 3 3 -4 6 -4 14 -2 16 9 17 13 18 -8
person+way 0 2 4 4 5 -3 6 -3 7 -6 8 -2 9 -3 10 -3 11 -3 12 6 13 -2 14 -3 15 -3 16 9 17 4 18 5
person+we 0 8 1 13 3 10 4 -3 5 -5 6 -4 7 13 9 5 10 -2 11 -3 12 2 14 -3 15 -2 16 -4 18 -19
person+weapon 3 11 16 -2 17 -5 18 10
person+wet 14 -3 16 -2 18 12
person+wire 2 4 6 -3
pest+we 10 -2 16 19 18 -8
piece+room 6 8
piece+socket 9 13 10 -4 14 -2 18 -2
piece+stuck 5 3 10 -3 11 -2 14 5
piece+surface 14 4
piece+way 6 4
piece+we 6 10 7 -5 9 -5 14 -2 18 6
piece+weapon 13 4
piece+work 9 -7 18 11
pipe+power 2 -2 11 6 13 -2
pipe+room 0 -3 7 2 11 3
pipe+routine 11 4
pipe+smell 1 4
pipe+spark 2 -6 11 11
pipe+squeak 7 -2 9 2
pipe+sulphur 0 2
pipe+wall 6 -4 7 6
pipe+water 7 3 9 2
pipe+way 7 10 9 -10
pipe+we 0 -4 7 23 9 3 11 -2 14 -2 17 -2 18 -6
pipe+wet 9 3
power+room 0 -3 2 -4 7 -5 9 -2 10 30 14 -2 18 -6
power+routine 9 -2 10 32 11 -2 14 -2 15 -2 18 -16
power+shock 2 5
power+socket 2 -2 10 6
power+water 7 4 9 -4 11 3
power+way 2 22 14 -3 16 -3 18 -4
power+we 0 -4 11 4
power+wire 2 3
railing+routine 5 -2 12 6 18 -4
railing+shock 2 7 14 -2
railing+surface 14 5
railing+wall 6 4
railing+way 6 8 14 -3
railing+we 6 6 12 5 14 -2 18 -3
ringing+room 1 13 15 -6
ringing+safety 1 5
ringing+smell 1 5
ringing+smoke 1 3
ringing+wall 0 3
rise+we 0 4 11 -3
room+routine 10 -2 11 -2 14 -3 15 7 18 9
room+safety 1 2
room+shock 2 2
room+smell 0 3 14 -2 16 12 18 -3
room+smoke 1 4 6 -2 16 11 18 -2
room+socket 2 6 10 9 14 -2 18 -2
room+spark 2 5
room+stuck 5 3 6 3 8 -2 9 -2 10 17 11 -2 13 -2 15 -2 18 -5
room+sulphur 0 4
room+surface 9 -2 10 -2 11 -2 14 24 16 -2 18 -6
room+tobacco 1 -11 16 15
room+touch 2 3 10 -3
room+trapped 5 5
room+wall 6 -11 14 14
room+water 7 10 18 -2
room+way 1 2 6 -2 16 11 18 -2
room+we 0 -4 3 18 6 -3 10 -2 11 3 14 8 15 -2 16 -2 17 -2 18 -9
room+weapon 3 -9 17 -4 18 14
room+wet 7 2
room+work 10 23 13 -2 14 -5 18 -4
routine+safety 9 -2 10 -3 11 -2 12 -2 14 -5 15 -12 16 -2 18 37
routine+shock 12 5
routine+wall 12 11 16 -5
routine+water 7 -4 9 24 10 -2 18 -8
routine+way 12 8 18 -3
routine+we 2 -2 4 -5 5 -2 7 -3 9 -2 12 12 16 -2 18 14
routine+wire 10 29 14 -2 15 -2 18 -14
safety+smell 1 5
safety+smoke 1 5
safety+squeak 5 -2 9 -2 10 -3 14 37 15 -8 16 -2 17 -3 18 -7
safety+way 14 7
safety+we 1 -2 9 -2 10 -2 11 -2 14 -6 15 -11 16 -2 17 -2 18 38
shock+socket 2 4 10 -3
shock+touch 2 5 10 -3
shock+water 2 8 9 -7
shock+we 12 9 18 -2
smell+smoke 1 21 2 -2 10 -2 16 -7
smell+socket 1 -6 2 13 10 -4
smell+spark 2 8
smell+stuck 2 5
smell+sulphur 0 12 11 -3 16 -4
smell+wall 14 -5 16 21 18 -6
smell+way 1 3 9 -2 10 -3 11 -2 14 -3 15 -2 16 24 18 -6
smell+we 0 10 1 -7 7 -2 10 -2 11 -2 16 19 18 -6
smell+wet 7 -2 16 2
smell+wire 1 -2 2 4
smoke+socket 1 -6 2 13 10 -2
smoke+surface 1 9 16 -4
smoke+tobacco 1 -20 16 27
smoke+way 1 8 2 -3 6 -2 10 -2 16 8 18 -3
smoke+we 1 7 16 -2 18 -2
smoke+wire 1 3 2 -2
socket+spark 1 -2 2 11 10 -2
socket+squeak 2 4 10 3
socket+stuck 9 10 10 4 14 -2 18 -2
socket+touch 2 3 10 -3
socket+wall 2 8 10 -7
socket+water 2 12 9 -5 10 -3
socket+way 10 9
socket+wet 2 4
socket+wire 1 -2 10 3
socket+work 10 12 13 -6
soon+tree 6 7 16 -3
soon+way 6 4 16 -3
soon+we 10 6 18 -3
spark+stuck 2 9
spark+way 1 -2 2 9 18 -2
spark+we 1 -2 2 19 18 -6
squeak+tree 6 2
squeak+way 14 7
squeak+we 5 9 14 -4
stop+water 9 5
stop+we 7 -3 18 15
stuck+surface 14 4
stuck+we 5 11 9 -5 10 -2 18 4
stuck+weapon 13 8
stuck+work 9 -6 10 15 13 7 14 -5 18 3
sulphur+wall 14 -3 16 22 17 -3 18 -6
sulphur+we 0 3 16 -2
surface+tobacco 14 -4 16 14 18 -3
surface+wall 6 -5 14 19 16 -2 18 -3
surface+water 7 -4 9 -2 14 8
surface+way 6 -4 11 -2 14 2 16 8
surface+we 6 -3 7 -2 14 6 16 7 18 4
surface+wet 7 -3 9 4 14 -3 16 -2 18 10
threat+we 3 -3 5 -2 18 10
threat+weapon 3 11 18 -4
tobacco+way 10 -2 16 20 18 -5
tobacco+we 10 -2 14 -4 16 24 17 -2 18 -6
trapped+we 5 15 15 -4 16 -2
tree+way 6 2 9 -2 10 -2 14 -5 16 -2 18 18
tree+we 14 -2 16 -2 18 10
wall+water 7 6 9 -2
wall+way 2 2 6 5 16 -2
wall+we 6 -3 7 28 9 -2 10 -2 14 -3 16 -2 17 -3 18 -7
wall+wet 6 -2 7 -2 9 -3 10 -2 11 -2 14 27 15 -2 16 -3 18 -4
wall+wire 2 17 6 -4 10 -7
water+way 7 5 9 9 16 -2
water+we 9 -2 10 -2 11 -2 13 5 14 -2 16 -2 18 14
water+wet 7 13 9 -7 16 -2
water+wire 2 2
water+work 6 -2 7 -6 9 10
way+we 1 12 2 4 5 -3 6 8 7 -2 9 -3 11 -3 12 -3 13 -2 14 -5 15 3 17 -4
way+weapon 3 18 8 -3 18 -6
way+wet 9 -2 16 2
way+wire 2 -2 6 -3 8 -3 10 27 14 -2 16 -3 18 -4
we+weapon 3 7 18 -4
we+wet 7 -2 9 6 14 -2 18 7
we+wire 2 14 6 -4 8 -4 10 -3
we+work 9 -6 18 11
~<16> 16 -4 18 8
~<ab> 7 2 16 -4 18 7
~<abe 1 2 3 -2 12 3 17 3 18 -2
~<abf 9 9 16 -2
~<abg 6 -3 7 2 9 -3 10 -2 14 5 15 12 18 -4
~<abo 7 2 14 -2 16 2 17 5 18 -4
~<abs 8 9 11 2 14 -6
~<acr 2 10 16 -2 18 -2
~<aft 14 2 18 8
~<aga 1 -3 2 -3 5 -3 7 -2 9 -2 12 7 14 3 15 -3 16 -3 17 -3 18 15
~<ala 1 4 5 3 9 -2 10 -4 11 -2 14 -2 15 9 16 -2 17 10 18 -6
~<all 1 -3 6 -2 7 -5 9 7 10 3 11 -2 14 -4 15 -2 17 6 18 10
~<alt 3 -3 14 2 18 3
~<am> 1 -3 3 9 5 2 6 -2 7 -2 8 -2 9 -3 14 -5 15 -3 16 -3 18 14
~<an> 3 -7 4 -3 5 7 9 -2 12 -3 14 3 18 7
~<and 0 3 3 7 4 4 5 4 9 -2 10 -2 11 -2 15 -3 16 -2 17 3 18 -5
~<anf 2 11 12 2 13 -4 18 -2
~<ang 1 2 3 4 9 2 18 -3
~<ans 5 3 6 -2 12 -3 14 10 18 -4
~<any 5 -2 8 12 9 -2 10 -2 14 -4 15 -3 16 -2 17 -2 18 13
~<are 0 -2 1 8 3 4 7 3 11 -5 12 -3 14 -8 15 -4 17 4 18 6
~<arm 2 10 3 2 13 -4 18 -3
~<aro 15 9 18 -2
~<ask 5 -5 12 5 15 -2 18 4
~<at> 0 -2 1 -2 2 -5 5 -2 6 -3 7 -5 8 -5 10 8 12 -2 14 -8 15 -9 16 7 17 23 18 7
~<att 4 -4 14 7 18 3
~<auc 1 -6 10 3 18 5
~<auf 5 2 6 -2 9 -2 11 -2 12 7 14 -3 16 9 18 -4
~<aus 0 7 2 3 5 2 6 4 7 2 8 -2 9 -2 13 -2 14 -6 15 7 16 -5 17 -2 18 -4
~<awa 5 -2 9 -2 14 -2 18 17
~<bab 2 -3 11 2 17 6 18 -2
~<bac 5 7 6 -2 7 14 9 6 10 -2 11 -3 13 2 14 -4 15 -2 16 -2 17 -2 18 -5
~<bad 8 -2 9 2 14 6 16 2 18 -2
~<bal 1 -2 4 -2 5 5 6 -4 7 -2 9 -3 10 -2 11 -2 14 2 15 -2 16 5 18 15
~<ban 2 -4 6 2 9 -2 10 -2 14 -4 15 -2 16 -2 17 14 18 8
~<bas 7 9 9 -2 11 -3 12 4 17 5 18 -4
~<bat 3 15 4 5 6 -3 9 2 11 -2 15 4 16 -3 17 -3 18 -9
~<bau 14 8 17 6 18 -2
~<be> 9 7 10 -6 14 9 15 -2 16 -2
~<bea 17 3 18 -2
~<bed 1 -3 3 9 8 -2 15 2 16 2 18 -4
~<bee 5 6 7 -2 9 2 12 -4 14 -2 15 15 17 -3 18 -7
~<beh 0 7 5 6 9 -2 13 -4 14 2 16 4 18 -7
~<bei 0 4 1 8 6 -2 7 12 14 -3 16 -4 17 -2 18 -8
~<bek 2 2 18 6
~<bel 7 -2 10 13 12 2 14 -3 15 -7 17 4 18 -3
~<ben 14 5 18 6
~<bet 5 2 12 3
~<big 6 9 14 -2
~<bik 9 -2 10 -2 14 -3 15 28 16 -2 18 -10
~<bil 4 -5 18 8
~<bin 1 9 5 2 7 -3 18 4
~<bis 17 2
~<bit 0 3 2 6 5 -2 6 -2 7 -2 9 -3 10 9 11 4 12 -3 13 -5 14 2 15 2 17 -2
~<bla 1 19 4 -6 9 -2 10 15 11 -2 14 -2 15 -2 16 -2 17 -4 18 -8
~<ble 10 2 11 7 16 2 18 -4
~<bli 2 3 9 -2 10 4 15 5 18 -3
~<blo 0 10 1 -3 4 -4 6 2 7 -2 11 -2 14 -4 15 5 16 3
~<blu 14 -4 18 13
~<boi 0 3 7 2 9 -4 11 15 15 -2 18 -5
~<bot 8 -9 16 14
~<box 2 2
~<bra 1 -6 4 2 5 -2 7 7 9 -2 10 -3 11 8 14 3 15 5 16 -3 17 -2
~<bre 0 -2 1 8 3 7 4 5 5 -5 7 -2 9 -2 11 14 12 2 13 -2 14 -3 15 -3 16 -3 17 -3 18 -9
~<bri 6 6 15 4
~<bro 1 -2 4 3 5 4 8 -6 9 -3 12 -3 13 -2 14 6 15 -3 16 4 17 -2 18 5
~<bru 13 2
~<buc 7 2
~<bui 0 12 1 -3 7 -4 8 2 14 -2 17 5
~<bul 2 -2 7 2 9 -2 10 6
~<bur 7 4 10 2 11 -3 16 -2 18 9
~<but 10 -3 11 2 12 6 13 3 18 -2
~<buz 2 -17 17 12 18 15
~<by> 2 -2 5 -2 6 20 7 -3 8 -2 10 -3 11 -2 12 5 14 -6 15 -3 16 -3 17 -2 18 8
~<cab 2 -6 10 8
~<cal 0 -2 10 -2 12 6 14 -2 15 -2 16 -2 18 9
~<cam 6 -2 7 8 9 -3 10 -2 11 2 14 12 15 -2 16 -3 17 -2
~<can 1 4 3 -6 5 10 6 -2 7 2 8 5 9 -6 10 -3 12 -2 13 -2 14 -6 15 5 16 -4 17 -2 18 8
~<car 3 -2 4 -5 5 -3 9 -4 10 17 11 -3 12 -2 14 -6 15 14 17 8 18 -8
~<cat 14 -2 15 -2 17 12 18 3
~<cei 2 2 7 2 9 -3 14 4
~<cel 7 -3 8 -2 9 -2 11 -5 14 -2 15 2 16 3 18 18
~<cha 15 3 18 3
~<che 7 -2 9 2
~<chi 3 2 15 2 16 -2 17 -2 18 6
~<cle 4 2 14 -2 15 -2 18 4
~<clo 1 11 8 -5 13 2 14 -3 17 3
~<col 5 6 7 -2 9 3 11 6 14 5 18 -7
~<com 5 -2 9 -3 10 -2 11 2 12 3 13 -2 15 -3 17 -2 18 6
~<con 7 -2 17 6 18 2
~<coo 0 9 9 -2 16 7 17 -5 18 -3
~<cor 1 3 6 2 14 -3 16 3 17 7 18 -3
~<cou 3 4 5 -3 9 -2 10 -3 12 -7 14 7 16 -3 17 3 18 11
~<cov 10 4
~<cra 1 3 2 -10 6 2 9 2 14 4 15 10 17 -2 18 -3
~<cre 6 9 14 4 17 -2 18 -2
~<cup 14 3
~<cut 9 -2 10 8 11 -2 14 -3 15 -2 16 10
~<da> 18 9
~<dac 1 6 6 5 14 -5 16 -3 18 6
~<dam 7 -5 18 8
~<dan 14 -5 15 -2 16 -2 17 -2 18 18
~<dar 9 2 10 5
~<das 6 5 7 2 13 -2 14 5 15 2 16 -2 17 -2 18 -2
~<day 1 -3 10 4 11 -2 14 -3 15 -2 17 9 18 2
~<dea 10 2 15 3 18 -2
~<dec 6 8 16 2 18 -2
~<def 10 6 12 -3 14 -4 15 2 18 7
~<dem 1 4 5 -3 10 -2 11 -2 16 -3 17 -2 18 10
~<den 1 -6 2 7 12 2 13 -3 18 9
~<der 6 2 9 -2 10 -2 11 3 12 2 14 3 15 -2 16 2 18 -8
~<det 15 7 18 -2
~<die 2 -2 3 -2 7 2 11 4 13 -2 14 3 16 2 18 -6
~<dir 9 -2 10 -2 11 -3 13 2 14 6 15 -2 16 -4 18 11
~<dis 9 -2 10 -2 11 -2 12 4 13 9 14 -4 15 22 16 -2 17 -2 18 -14
~<diz 0 5 11 -2
~<do> 0 -2 7 2 12 2 15 -2 18 8
~<doe 5 -3 9 2 11 -2 12 11 13 8 14 -2 15 4 16 -2 17 -2 18 -7
~<don 1 2 8 -5 17 5
~<doo 1 3 5 3 7 -2 8 4 9 -3 10 -3 11 -3 12 -2 14 12 16 -2 17 2 18 -9
~<dow 2 20 5 -4 7 2 9 -3 10 -8 11 -2 12 8 14 7 15 -2 16 -3 17 -2 18 -10
~<dra 7 -2 9 3 10 -2 13 3 16 4 18 -2
~<dre 11 6 18 -2
~<dri 6 -2 9 6 10 -3 11 6 14 12 15 -4 16 -3 18 -4
~<dro 6 -2 7 -5 9 3 11 2 14 -2 18 6
~<dru 7 9 9 -6 17 2 18 -2
~<dry 13 4
~<dum 7 2 16 2 18 -2
~<dun 13 3
~<dur 2 7 6 6 10 2 13 -4 14 -3 16 -2 18 -2
~<dus 9 4 11 5 16 -4
~<eck 6 2
~<ein 4 2 5 -2 6 -2 7 -3 12 2 13 2 16 -2 18 7
~<ele 0 -2 9 -2 10 4 12 9 14 -2 15 -2 16 -2 18 2
~<emp 5 -2 9 6 12 2 18 -2
~<end 1 2 12 4 18 -3
~<eno 8 11 18 -3
~<ent 2 -7 6 11 9 -2 15 3 16 4 17 -3 18 2
~<er> 3 11 4 4 14 -2 18 -5
~<erd 0 8 12 3 18 -4
~<es> 0 3 1 7 2 4 5 -2 7 9 9 -3 10 5 11 -3 12 -3 13 -3 14 -5 15 -3 16 -2 17 -3 18 3
~<etw 15 7 18 -2
~<eve 1 5 4 -3 6 -2 7 -2 9 4 11 -3 14 -2 15 -4 16 2 17 20 18 -6
~<exp 1 5 12 3 18 -3
~<fah 2 2 10 -2 12 10 14 3 15 3 16 -3 18 -5
~<fal 14 -3 16 7 18 -2
~<fan 10 7 14 -2
~<far 6 -2 14 2 18 3
~<fas 6 4 14 -2
~<fat 18 2
~<fau 9 3
~<fee 3 -3 18 3
~<feh 6 -2 13 3 14 9 15 3 18 -6
~<fel 10 3 13 4 18 -2
~<fen 9 -2 14 17 15 -2 18 -5
~<feu 0 5 1 -3 15 11 16 -2
~<few 7 -2 9 3 11 4
~<fig 3 13 9 -2 10 -2 14 -2 16 -2 17 10 18 -5
~<fil 9 -5 17 9
~<fir 0 -2 1 8 5 -4 7 -3 9 -2 10 -3 11 -2 13 -4 14 4 15 11 16 -3 18 3
~<fiv 14 -2 18 13
~<fix 12 2 14 -2 18 10
~<fla 3 6 5 -5 7 2 9 -2 10 3 11 2 12 3 14 -2 15 -2 17 -2 18 -6
~<fli 6 -14 10 4 12 3 14 15 18 -2
~<flo 2 -2 5 2 10 2 12 3 15 -2 16 -2 18 5
~<flu 2 2 9 3 14 -2 15 3 17 -2 18 2
~<fob 15 3
~<foo 6 14 10 -2 14 -2 16 -2 18 -3
~<for 4 -3 5 2 7 -4 9 2 11 3 14 -3 16 -3 18 9
~<fou 7 5 14 -2 16 7 17 -2 18 -3
~<fra 3 3 12 3 17 -2 18 -2
~<fre 11 6 13 8 14 -2 18 -4
~<fri 9 -3 11 -2 13 6 14 -2 18 6
~<fro 7 3 8 -2 9 -3 10 -2 14 2 15 2 16 2 17 6 18 -4
~<ful 6 -2 7 -7 9 7 10 -2 14 17 15 -2 16 -2 17 7 18 -10
~<fun 2 11 10 2 12 -2 13 2 15 -7
~<fur 5 -2 10 -2 14 -9 16 5 18 19
~<fus 10 10 13 -5
~<gan 0 -2 9 2 11 2
~<gar 6 4 7 -3 10 5 11 -3 13 -2 14 7 15 -3 16 4 17 -2
~<gas 0 6 1 -2 9 -2 10 -2 14 -2 15 -2 16 -2 18 9
~<gav 6 19 10 -3 14 -2 16 -2 18 -4
~<geb 9 13 14 -4 17 2 18 -3
~<gef 2 2 4 2 6 -3 13 3 14 2 18 -2
~<geg 3 11 14 -2 15 3 18 -4
~<geh 5 3 12 2 14 5 15 2 16 -2 18 -4
~<gek 6 7 14 -2 18 -2
~<gel 0 4 7 -3 14 11 16 3 18 -4
~<gep 7 3 9 -2 15 5 18 -2
~<ger 9 -2 10 -3 11 -2 14 -5 15 -2 16 12 17 17 18 -9
~<ges 6 9 7 -2 9 -3 10 -2 11 -2 12 2 14 14 15 2 16 -3 18 -11
~<get 2 -2 4 4 5 2 7 -2 9 -3 11 4 12 -2 14 -6 15 -3 16 -3 18 11
~<gew 11 2 14 7 15 -2 16 2 18 -4
~<gla 4 4 8 3 18 -2
~<glu 0 -3 3 -12 10 5 11 6 18 12
~<go> 12 6
~<goe 10 -2 14 -2 15 2 17 15 18 -3
~<goi 1 2 10 -13 11 25 14 -2 15 -2 18 -3
~<gon 1 11 16 -4
~<goo 14 -2 18 9
~<got 2 2 12 2
~<gra 4 -2 14 -3 16 14 18 -2
~<gri 1 2 12 6 14 -2 16 7 17 -4 18 -3
~<gro 5 5 6 2 12 -3 17 4 18 -2
~<gun 3 -5 7 -6 17 9 18 8
~<gut 0 5 6 5 9 -2 14 16 16 -2 18 -13
~<hab 7 5 10 -2 11 -3 14 -3 15 16 16 -2 17 -2 18 -3
~<had 4 -6 9 2 11 -3 18 11
~<hal 1 10 2 -3 10 6 13 2 16 -2 18 -4
~<han 1 8 5 6 6 3 11 -2 14 -4 15 3 16 -2 17 -2 18 -4
~<has 0 -2 1 2 3 6 5 12 6 4 7 -3 9 4 11 -2 14 -5 15 4 16 -4 17 -4 18 -9
~<hat 4 2 5 -3 6 8 12 3 13 2 14 3 15 -2 18 -5
~<hau 6 -2 8 12 10 -2 11 -2 14 5 16 -4 17 -2 18 3
~<hav 14 -2 15 -2 18 11
~<he> 1 -2 3 22 4 7 9 -2 14 -2 15 -2 17 -2 18 -10
~<hea 2 -2 4 -2 5 5 7 -5 9 4 11 13 12 -5 13 2 14 2 16 -2 18 -3
~<hei 0 -2 9 -2 10 -2 11 17 14 -2 18 -4
~<hel 1 -2 5 -2 8 2 14 -2 15 -2 16 -2 17 -2 18 15
~<her 2 4 4 9 5 9 6 -4 7 8 8 2 9 -3 10 -4 11 2 12 -2 14 -5 15 -9 16 -3 17 -4
~<heu 1 2 6 5 14 -2 15 -3 18 9
~<hig 6 5 9 -2 11 3 14 -4 18 2
~<hil 3 3 5 3 17 -3
~<him 5 11 12 -8
~<hin 1 -2 8 17 12 4 14 -8 15 -2 18 -3
~<his 0 9 3 3 13 -4 17 -2 18 -2
~<hit 0 13 3 4 6 6 7 -2 9 -3 14 -3 17 -2 18 -6
~<hob 13 2
~<hoc 7 14 9 -7
~<hof 6 4 10 2 14 -2 15 3 16 3 17 2 18 -5
~<hol 5 10 6 12 12 -2 14 -6 18 -3
~<hom 14 -2 18 11
~<hos 9 8 18 -2
~<hot 1 2 7 -2 9 3 10 -2 11 11 13 2 14 -2 18 -4
~<hou 5 6 7 -2 12 -3 14 -2 18 6
~<hum 9 -2 10 28 14 -5 15 -8 17 -2 18 -4
~<hun 9 -2 10 -2 11 -2 12 -3 14 -5 15 -2 16 25 17 3 18 -5
~<hur 3 14 4 -4 5 2 12 -2
~<hus 3 -11 4 2 18 12
~<ich 2 5 5 3 6 -2 8 3 9 -3 10 -4 11 -3 12 -3 13 -4 14 -7 15 -2 16 -4 17 2 18 23
~<im> 5 -3 10 5 12 2 16 2
~<imm 9 -2 10 3 14 -5 15 -2 18 14
~<in> 2 2 5 2 7 3 11 -3 12 -4 15 -3 16 3 17 3
~<ins 1 -2 8 11 9 -2 10 6 14 -3 18 -3
~<int 1 -4 2 -2 3 9 10 3 14 -2 15 4 16 4 17 -2 18 -5
~<is> 2 3 3 3 7 2 8 2 9 -3 16 -4 17 -2 18 -3
~<ist 6 -4 8 -2 9 -3 10 9 11 2 13 -2 14 10 15 2 16 -2 17 -2 18 -4
~<it> 0 4 4 -3 7 -2 9 -4 10 -5 11 -4 13 -2 15 -2 16 5 17 -4 18 22
~<its 5 -3 6 -2 7 5 8 15 9 -2 11 5 14 -4 16 -2 17 -2 18 -5
~<jah 1 -8 6 -2 14 10 18 4
~<jed 8 17 14 -2 15 -2 18 -5
~<jem 7 -2 12 2 16 -3 18 11
~<jet 2 2 6 -3 14 3
~<jus 6 14 14 -4 18 -5
~<kab 2 4
~<kam 6 2 15 5 18 -2
~<kan 8 7 14 -6 16 -2 17 6 18 7
~<kap 9 -2 11 -2 12 2 15 -2 18 12
~<kee 5 -5 9 -4 10 -11 11 15 13 -2 14 -5 15 14 16 -2 17 -3 18 4
~<kei 7 -2 9 10 10 -2 11 7 13 4 14 -4 15 -2 16 -2 17 3 18 -3
~<kel 0 2 1 -3 9 -2 10 8 11 -2 13 -2 14 -3 16 3 17 -2 18 2
~<key 14 -3 15 5 17 -2 18 8
~<kic 3 10 18 -3
~<kid 7 -4 17 8
~<kil 3 9 17 2 18 -4
~<kin 6 -2 12 3 14 -2 18 8
~<kit 3 -3 6 -2 7 2 10 -2 11 -2 14 -3 15 -2 16 -2 17 -3 18 24
~<kle 14 14 18 -4
~<kli 2 8 15 6 18 -3
~<klo 9 21 14 -4 17 -2 18 -4
~<kna 14 6
~<kni 1 4 2 -7 15 7 17 -2 18 3
~<kno 6 -2 9 8 11 4 13 3 14 -2 17 -3 18 -2
~<kom 2 4 6 2 7 9 8 8 10 -3 11 -3 12 5 13 -2 14 -6 15 -7 16 -4 17 -3
~<kra 13 3 17 -2 18 3
~<kuc 1 3
~<kuh 13 11 18 -2
~<kum 0 7 11 -2 18 3
~<lam 1 -3 2 6 10 14 12 -7 18 -2
~<lan 10 2 12 2 14 -2 16 -3 18 8
~<las 2 -3 4 -2 5 -4 7 -4 9 -2 11 4 12 4 17 -2 18 14
~<lat 6 -2 9 -3 12 3 14 -4 17 9 18 2
~<lau 13 3 14 -2 16 3 17 3 18 -4
~<lea 9 14 10 -2 15 -2 17 -2 18 -6
~<lee 5 -2 12 5
~<lef 1 -2 3 -3 16 7 17 -2 18 5
~<lei 0 4 4 2 18 -2
~<let 1 -7 14 10 18 4
~<leu 10 6
~<lev 7 3 9 -2 14 11 15 -3 18 -3
~<lic 8 -2 10 5
~<lie 5 -2 10 -2 12 2 16 10 18 -4
~<lif 5 2 9 -2 10 -4 11 -2 12 22 14 -4 15 -2 16 4 17 -3
~<lig 9 -2 10 -7 11 15 12 6 13 4 14 5 15 -2 16 -2 17 -2 18 -7
~<lik 0 2 9 -2 14 -2 15 -2 16 -2 18 14
~<lit 12 3 13 2
~<liv 7 2 12 3
~<loc 5 5 6 -8 8 3 9 -2 10 -2 11 -2 14 5 15 15 18 -6
~<loo 2 -4 10 4 15 -2 16 -2 17 -2 18 7
~<los 6 -4 10 2 14 3 15 4
~<lou 8 -4 10 2 13 5 14 -2 17 12 18 -3
~<luf 0 -3 1 2 11 3
~<lyi 4 2
~<mac 2 9 9 -4 13 6 16 -2 17 -2 18 -2
~<mai 7 5 8 3 9 2 11 -2
~<mak 0 8 9 -2 12 5 13 -4 15 9 17 -5 18 -3
~<man 1 9 3 2 7 10 10 2 16 -3 17 -2 18 -11
~<mar 0 2 11 -4 14 5 18 4
~<mat 14 22 15 -2 18 -11
~<me> 2 9 3 5 5 5 6 9 9 -4 10 -2 11 -2 13 -6 14 -4 15 -2 16 -2
~<meh 6 4 7 14 10 -2 14 -2 16 -3 18 -2
~<mei 3 4 8 4 9 -2 11 -2 12 2 14 -6 16 -2 17 3
~<met 2 -3 9 7 18 2
~<mic 3 9 5 5 9 -2 10 -3 11 -2 13 2 14 -7 15 17 16 -2 17 -2 18 -9
~<min 5 5 7 4 9 -3 12 -2 15 2
~<mir 0 5 2 7 6 -3 12 2 13 -3 14 -2 16 -3 18 6
~<mis 6 13 9 17 10 -2 14 -8 15 -2 16 -2 18 -8
~<mit 3 2 14 5 18 2
~<mon 3 -2 5 -5 7 -2 12 10 14 -2 17 -2 18 9
~<mor 5 -2 6 4 7 -3 9 7 14 -3 16 -3 18 5
~<mos 6 -2 14 23 16 -2 18 -10
~<mot 11 4 12 3 18 -4
~<mov 5 3 12 2 18 4
~<mul 1 4
~<mus 5 -2 6 2 9 4 10 -3 12 2 14 13 15 -3 16 -3 17 8 18 -15
~<mut 5 -2 12 5
~<my> 0 2 3 7 4 8 5 4 6 2 7 -2 9 -5 10 -3 11 -2 13 -3 14 -6 15 -3 16 -4 17 -3 18 10
~<nac 0 2 3 -3 7 -2 10 -2 15 -2 17 20 18 -9
~<nas 14 6
~<nea 4 -5 6 7 14 -2 18 4
~<neb 17 6
~<nee 2 -3 6 -2 8 -2 9 4 14 15 15 3 16 4 17 -2 18 -8
~<nei 1 -7 5 -2 6 -3 7 -4 12 4 15 -7 16 4 17 10 18 9
~<neu 9 -3 10 -3 11 -3 12 -2 13 -2 14 -5 15 3 16 -3 17 -2 18 31
~<new 6 -2 7 -2 11 -4 12 -2 13 -2 14 12 15 6 16 -4 17 -2 18 8
~<nex 1 12 14 -8 15 -3 16 4
~<nic 2 -2 6 -2 11 8 12 2 13 5 14 -3 15 -2 18 -2
~<nie 5 -2 12 2 18 10
~<nig 1 -3 2 -6 3 -2 5 -2 7 -2 9 5 10 12 11 -3 12 -2 13 -2 14 -7 15 -8 16 -3 17 32 18 -6
~<no> 0 -2 7 -2 9 6 10 3 11 13 12 -2 14 -4 15 -3 16 -3 17 -2 18 -2
~<nob 18 7
~<noc 6 2 9 -2 10 -3 14 3 15 -2 18 11
~<noi 12 6
~<not 4 2 5 -4 14 -2 18 14
~<now 3 11 7 -4 9 2 11 -2 18 4
~<nur 9 -2 10 -2 14 13 17 4 18 -7
~<obe 6 3
~<of> 1 7 2 2 5 -2 7 -3 9 -3 10 -2 14 3 15 4 16 5 18 -6
~<off 1 -3 7 7 8 12 9 -3 11 -2 12 -2 14 -4 15 -2 16 -4 17 4
~<ohn 8 17 13 2 14 -2 15 -2 18 -5
~<old 5 9 12 -7 14 -2 16 9 18 -4
~<on> 1 3 3 2 4 -3 5 4 7 -3 9 2 11 -2 13 -4 14 -2 16 -3 18 10
~<one 3 12 6 10 8 8 10 -2 14 -4 15 -2 16 -2 17 -3 18 -9
~<onl 5 -4 7 -5 9 -4 10 2 11 12 12 4 18 -2
~<ope 5 -3 8 2 9 -2 14 7 16 -4 17 -2
~<our 6 -4 10 2 11 -2 14 6 16 2 17 -2 18 3
~<out 0 4 1 5 3 4 5 2 6 -2 7 -3 10 -5 11 6 12 2 14 -9 15 12 16 -3 17 -3 18 -9
~<ove 1 2 2 -2 5 -3 6 11 7 2 9 -4 10 -2 11 -2 12 2 13 7 14 -4 16 2 17 -2 18 -5
~<pai 3 -3 14 7 18 2
~<pan 6 5 14 -4
~<par 1 -2 3 -4 5 -2 8 -2 9 -5 10 16 11 -4 12 -2 13 -2 14 -2 15 20 16 -5 17 -5 18 4
~<pat 2 13 10 -5 16 5 18 -4
~<pay 7 -7 14 -3 15 -2 18 21
~<peo 12 3 16 3 18 -2
~<per 4 2 18 3
~<pie 13 4
~<pip 0 10 2 -2 7 2 9 6 14 -2 17 -3 18 -3
~<pit 9 -2 10 23 14 -3 15 -2 17 -4 18 -4
~<pla 9 -2 10 -2 16 -2 17 2 18 8
~<ple 2 -2 4 -5 7 -3 8 -2 9 2 11 -2 12 -2 18 18
~<plu 5 -2 10 -2 18 8
~<pou 9 2
~<pow 2 29 9 -2 11 -2 14 -4 15 -2 16 -3 17 -2 18 -7
~<pra 6 11 9 -3 10 -2 11 -2 14 -8 15 5 16 -3 18 10
~<pre 5 5 7 -2 9 5 12 -3
~<pro 5 -5 7 -2 8 -3 11 -2 12 5 15 -2 18 16
~<pud 7 -2 11 -3 14 -2 16 13 18 -2
~<pul 4 4
~<pus 8 13 18 -3
~<put 4 -6 5 -2 7 -2 12 5 14 2 16 -2 18 8
~<qua 1 5 2 2 5 5 12 -3 13 -2 16 -2
~<qui 12 3 14 6 18 -2
~<rad 0 -2 7 3 9 -2 11 17 14 -2 16 -4 18 -4
~<rai 4 -2 7 2 9 -2 11 -4 14 22 15 -2 16 -2 18 -4
~<rat 16 8 18 -3
~<rau 1 5 5 6 9 -2 11 -2 12 -3 14 -4 15 7 17 -2
~<rea 5 17 6 -2 8 2 11 4 12 2 14 -3 15 -2 16 -3 17 -3 18 -7
~<reg 6 3
~<rei 6 14 12 -2 14 -6 16 2 18 -2
~<rep 2 -3 7 -2 9 9 14 4 18 -3
~<res 4 -6 5 -5 12 5 18 8
~<ric 7 -7 9 9 12 2
~<rie 0 4 1 -2 2 2 9 2 18 -2
~<rin 15 -2 17 -2 18 13
~<ris 0 -2 7 2 9 -2 14 7 18 -2
~<roh 7 2 9 10 18 -2
~<rol 1 14 14 -7 16 -2 18 6
~<roo 3 -2 6 -3 10 -2 11 -3 14 7 15 -2 16 2 17 -2 18 10
~<run 6 5 14 -2 16 -2 17 5 18 -2
~<saf 18 3
~<sam 7 -2 9 3 13 3 18 -2
~<say 3 14 11 -3 18 -6
~<sch 1 -2 2 -2 3 -2 5 -2 6 -2 8 4 9 -2 11 -4 14 9 16 -2 17 4 18 3
~<sco 16 -4 18 12
~<scr 5 3 6 11 12 6 14 -2 16 -5 18 -7
~<see 1 4 9 -3 10 -2 11 -2 14 -3 15 -2 16 -3 17 -2 18 19
~<seh 1 3 12 3 16 -2
~<sei 6 2 11 -2 12 5 14 -2 15 -2 17 -2
~<ser 11 4 12 2 18 2
~<she 1 -2 4 14 10 -2 11 -2 14 -3 15 19 16 -2 17 -3 18 -11
~<sho 1 -2 2 3 3 -2 5 -2 6 -2 7 -10 9 9 10 -3 12 2 14 -4 15 -4 16 -5 17 7 18 13
~<shu 5 5 8 -2 14 3 17 9 18 -7
~<sic 0 3 1 -2 6 7 9 3 11 3 14 -2 15 -2 16 -2 18 -7
~<sid 5 4 7 -8 9 10
~<sie 0 3 1 10 3 2 4 3 16 -3 17 -3 18 -6
~<sin 9 5 14 -2 18 5
~<sit 5 2
~<six 5 -7 12 2 17 3 18 8
~<sla 6 18 10 -2 14 -3 15 -4 16 -2 17 6 18 -7
~<sli 4 10 9 -5 11 2 14 -2 18 -2
~<slo 12 4
~<sma 6 -2 8 3 9 2 11 -5 14 7
~<sme 0 2 11 2 13 2 16 5 18 -4
~<smo 1 2 12 -2 14 -2 15 13 16 7 17 -2 18 -5
~<so> 8 -4 11 8 17 6 18 -4
~<soa 7 2
~<soc 10 11 18 -2
~<som 0 2 2 -9 3 4 5 -3 6 -2 7 -2 9 -3 10 -2 12 -5 13 -3 14 -5 15 7 16 9 18 14
~<son 3 -5 6 -4 17 14 18 2
~<sor 9 3 11 -3
~<spa 2 10 4 -6 15 -7 18 14
~<spe 2 -3 15 4 16 4 18 -2
~<spi 5 -8 12 -6 13 2 14 -2 16 20 18 -2
~<spr 2 -2 6 -2 7 -4 9 8 12 -2 13 3 15 5 18 -2
~<spu 7 2 9 6 13 3 14 -2 18 -3
~<squ 14 11 15 -2 18 -2
~<sta 2 -2 3 5 4 -4 6 6 9 -3 10 3 11 -2 14 -3 15 -2 16 2 18 4
~<ste 1 2 7 2 9 -2 10 2 12 2 14 2
~<sti 1 -2 7 -2 14 -3 15 2 16 8 18 4
~<sto 1 7 2 -2 5 -2 7 2 9 -2 10 16 12 3 13 7 14 -5 16 -6 18 -16
~<str 1 -2 4 6 7 -4 8 12 11 -2 14 -4 15 2 16 2 17 -2 18 -6
~<stu 4 7 15 -2 17 4 18 -3
~<sup 7 -4 9 3 18 9
~<swe 4 14 18 -4
~<tag 0 6 1 -2 7 -2 9 2 10 3 18 -3
~<tak 4 2 9 5 10 -6 13 3 14 12 18 -6
~<tap 2 8 7 -3 9 13 11 -2 13 -5 14 2 18 -4
~<ten 7 -2 9 2
~<ter 3 -2 18 11
~<tes 10 -2 15 6 18 6
~<tha 1 -2 4 -6 14 -3 15 -3 18 23
~<the 4 -2 14 3 15 -2
~<thi 4 7 5 3 9 5 11 -2 14 -2 18 -3
~<thr 3 4 4 9 7 5 9 -3 11 -3 14 -4 15 -2 16 3 17 -3 18 2
~<tie 7 14 9 -3 18 -6
~<til 6 -7 14 16 18 -4
~<tim 9 2 18 4
~<to> 3 3 4 5 10 -2 11 -2 15 -4 17 -3 18 8
~<tod 5 20 14 -3 17 -2 18 -7
~<toi 9 11 18 -2
~<too 11 4
~<top 1 2 6 -4 14 3
~<tow 6 2 7 2
~<tra 9 2 10 14 12 3 14 -2 15 -6 18 -4
~<tre 1 7 6 2 9 -2 10 -5 14 6 15 -2 17 -2 18 3
~<tri 0 6 3 10 10 9 13 -5 14 -2 15 -2 17 -2 18 -6
~<tro 1 2 11 3 13 4 18 -2
~<tur 3 5 5 2 6 -2 7 6 9 -4 12 -2 13 -2 14 2 16 -2 18 -4
~<two 3 12 5 3 6 -3 11 -2 17 -2 18 -4
~<ube 6 5 7 -2 16 2 17 2
~<uhr 16 -4 18 8
~<um> 3 3 5 2 6 -2 9 -2 11 -3 17 -3 18 11
~<umg 1 2 14 6 18 -2
~<und 3 2 5 -2 6 7 7 6 9 -2 10 -2 14 -4 18 -6
~<unl 14 -2 15 22 18 -8
~<unr 4 2 13 4 14 -3 18 7
~<uns 5 3 6 2 7 12 12 -2 14 -3 18 -6
~<unt 2 -3 6 -2 8 10 9 -3 10 2 11 -2 14 -3 15 -3 16 -2 17 5 18 4
~<up> 1 8 4 3 5 -3 6 2 7 6 9 -6 10 -2 11 -2 12 5 13 6 14 -4 15 -2 16 -6 17 -2
~<ups 2 -2 3 2 7 2 17 7 18 -3
~<urg 18 9
~<us> 3 12 4 -4 14 -3 15 -3 16 -2 17 10 18 -2
~<use 5 -3 10 10 12 -8 13 -4 18 12
~<val 7 4
~<ver 1 -4 10 5 11 -2 13 6 14 -3 15 4 16 3 17 -5 18 2
~<vie 18 2
~<vol 7 -5 14 -2 16 8 17 10 18 -3
~<vom 1 -6 6 9 7 -2 10 9 14 -2 16 -2
~<von 6 3 14 -2 17 4 18 -2
~<vor 1 11 3 -2 6 11 10 2 14 -6 16 -3 17 -2 18 -3
~<wac 6 -2 9 16 10 -2 14 5 15 -2 18 -5
~<wak 17 12 18 -6
~<wal 8 6 9 -2 10 -2 14 6 15 -2 16 7 17 -2 18 -7
~<wan 5 -4 6 5 7 9 9 -2 10 -3 12 -3 16 -4 18 7
~<war 8 -3 9 -3 10 -2 11 15 12 -2 13 4 14 6 15 -3 16 -2 17 -2
~<was 4 2 7 2 9 10 10 -3 13 3 14 -2 16 -2 17 -2 18 -3
~<wat 0 2 6 -2 7 6 9 14 10 -2 11 6 14 -3 15 -2 16 -2 18 -8
~<way 6 20 10 -3 14 -2 16 -2 18 -4
~<we> 5 -2 6 -2 7 2 11 4 12 -5 14 -3 16 -2 18 16
~<wee 9 4 11 -3 17 6 18 -3
~<weg 10 -2 11 -2 14 -2 17 7 18 8
~<wen 2 12 13 -4 18 -2
~<wer 1 -7 2 -2 6 -3 9 4 12 -2 13 -2 14 11 16 -3 17 11
~<wet 7 -2 9 -3 10 -2 14 26 15 -2 18 -8
~<whe 2 4 4 -3 5 -2 7 -2 9 2 10 8 11 -4 12 5 13 -7 15 7 16 -2 17 -3 18 -2
~<who 7 -7 9 4 14 -2 18 14
~<wie 0 5 1 -5 9 -2 10 -2 14 -6 15 -2 16 19 17 -2
~<wif 1 -2 4 14 17 -2 18 -5
~<wil 3 12 9 6 10 -2 11 -2 12 3 14 -3 15 -2 16 -2 17 -2
~<win 1 10 6 5 14 2 15 -2 18 -4
~<wir 6 -2 7 8 9 -2 11 -3 14 -3 15 -3 16 -3 18 5
~<wit 2 -2 5 -2 7 5 9 -3 12 3 17 6
~<woc 9 2 12 3 16 2 18 -3
~<woh 0 5 1 2 5 2 7 -2 8 7 11 11 14 -6 15 -2 16 -2 18 -11
~<won 8 -2 10 -2 11 3 13 5 14 11 16 -3 18 -4
~<wor 5 -5 6 -3 7 -3 9 4 10 5 14 -3 15 -2 16 -2 17 -2 18 15
~<wou 4 -4 18 8
~<wur 3 5 8 5 15 -3 16 10 17 -2 18 -6
~<yar 2 19 7 4 9 -2 10 -6 11 -2 14 -3 15 -2 16 -2 17 9 18 -8
~<yea 4 -2 7 -6 14 4 18 8
~<yel 0 15 7 -2 9 -2 18 -2
~<you 1 -2 3 -3 8 4 14 -3 15 -2 16 -2 18 13
~<zah 1 -10 18 11
~<zei 11 8 13 3 18 -3
~<zie 0 2 6 5 9 -2 13 2 14 -2 16 2 18 -3
~<zu> 5 -2 10 8 14 3 15 -2
~<zus 14 -3 18 12
~<zwe 5 6 9 2 10 2 15 2 18 -3
~<ава 9 15 11 -3 16 -2 18 -3
~<але 2 -2 7 -3 9 3 11 5 18 -3
~<баб 12 4 16 -2
~<бал 4 11 6 -7 9 -2 16 4 18 5
~<бат 1 -3 11 9 15 3 17 -3 18 -2
~<бач 9 4
~<без 8 4 9 9 14 -3
~<бет 16 4
~<бои 11 3
~<буд 10 4 11 -4 14 -3 15 -2 18 13
~<бє> 3 2 7 11 9 -9 13 2 18 -2
~<біл 0 3 5 -2 6 -2 8 -2 9 -2 10 5 11 -2 12 -5 14 4 17 -2 18 8
~<ван 7 -6 9 7 12 6 14 4 18 -4
~<вел 14 -2 15 16 18 -4
~<вес 11 -2 17 13 18 -3
~<веч 10 4
~<вже 5 4 7 4 9 -6 11 10 14 -4 15 -2 18 4
~<виб 5 3 8 3 9 -2 10 14 13 -2 14 -2 18 -5
~<вид 9 -2 14 -2 16 12 18 -2
~<вии 5 5
~<вик 12 9 14 -2 18 2
~<вим 7 -4 9 2 10 8 12 7 14 -2 15 -2 16 -2
~<вип 1 -2 4 24 5 7 6 -4 9 2 10 -2 14 -8 15 -2 16 -3 18 -6
~<вис 5 6 7 -2 9 3 18 -2
~<вит 5 10 12 -5 13 7 18 -4
~<вкл 14 12 18 -4
~<вми 10 4 11 3
~<вно 1 -2 10 3 17 8 18 -2
~<вог 1 4 13 -3 14 -3 15 17 18 -8
~<вод 7 6 9 22 10 -3 11 2 14 -3 15 -2 16 -3 17 -2 18 -8
~<вон 3 5 4 5 17 -5 18 -2
~<впа 6 4
~<все 5 -5 9 7 12 4 14 -2 15 -2 18 7
~<вст 7 28 9 -2 10 -2 11 -2 14 -6 15 2 16 -2 18 -5
~<всь 9 5 11 -2
~<вхо 6 2 14 -4 18 9
~<вхі 14 8 18 -2
~<від 0 8 1 -2 2 8 4 -3 6 -2 7 5 8 -2 10 -3 11 -6 12 -2 13 -3 14 4 16 -2 17 -2 18 5
~<віз 14 -3 18 13
~<вік 1 15 4 7 9 -2 10 -2 15 -2 16 -2 18 -5
~<він 4 19 5 11 9 -2 10 -2 12 -7 14 -2 15 -2 16 -2 18 -8
~<газ 0 11 9 -2 11 -5 14 -2 18 9
~<гар 9 3 11 15 14 -2 16 -2 18 -3
~<гов 9 6 12 6 18 -3
~<год 5 27 12 -10 18 -4
~<гол 0 2 6 13 11 -2 14 -3 18 -4
~<гор 1 2 2 -2 3 -6 5 6 9 4 10 3 13 4 14 -3 16 -2 17 -3 18 3
~<грі 13 3
~<гуд 9 18 10 -2 11 -2 12 2 13 3 14 -3 15 -2 18 -6
~<дат 1 -4 9 4 10 2 11 -2 15 4
~<дах 6 14 7 7 9 -3 10 -2 11 -2 14 -9 15 -2 16 -3 18 8
~<две 1 -2 5 3 6 -2 7 -2 8 5 9 -2 10 -3 11 -2 14 4 15 11 16 -2 17 4 18 -6
~<дво 1 -4 2 -2 3 3 6 -2 7 2 9 -4 11 -3 12 -2 13 -2 14 15 15 9 16 10 17 -3 18 -14
~<ден 1 -2 14 -2 17 12 18 -4
~<дер 14 2 16 2 18 5
~<дим 1 4 15 3 16 2 18 -2
~<дис 9 10 11 -2 12 6 18 -3
~<дит 0 6 1 -2 3 2 4 5 14 -4 17 -2 18 -3
~<дих 0 4 1 10 4 4 9 -2 16 -5 18 -2
~<до> 17 4
~<дов 12 3 14 -2 18 2
~<дом 2 2 9 7 14 -2 15 7 18 -4
~<доп 3 2 4 2 5 2 9 3 12 -2 17 -2 18 4
~<дор 6 -2 9 -3 10 -4 11 -2 14 20 15 -4 16 22 17 -2 18 -14
~<дощ 7 22 9 -2 14 -5 16 -2 18 -4
~<дро 2 2
~<дру 3 5 12 2 17 -4
~<дуж 14 -3 17 5
~<душ 9 25 10 -2 14 -5 15 -2 18 -6
~<дяк 14 -4 15 -2 18 20
~<діт 9 4 11 -2
~<еле 2 2 10 10 18 -7
~<жін 4 2
~<за> 3 2 5 8 9 -2 14 -3 17 -2 18 3
~<зав 6 14 9 -3 10 6 11 -2 13 -2 14 -8 15 -3 16 -4 17 -2 18 13
~<заг 1 3 13 -3 15 8 18 -3
~<заи 8 3 9 -2 14 -2 15 -3 18 15
~<зак 7 3 9 2 14 3 18 2
~<зал 2 2 6 12 10 -2 14 -4 16 2 18 -5
~<зам 2 4 5 2 8 13 9 -2 10 4 14 -7 15 5 16 -2 17 -2 18 -6
~<зап 2 -2 5 -2 10 5 11 3 12 8 14 -4 16 8 17 -2 18 -7
~<зас 5 5 7 -4 9 13 18 -4
~<зат 14 7
~<зах 5 11 8 2 10 3 14 -3 18 -5
~<зач 8 -6 12 2 14 7 15 -2 18 7
~<заі 14 14 15 5 18 -6
~<зве 9 -3 10 -2 11 -2 14 -3 15 -2 16 -2 17 24 18 -4
~<зла 12 2 13 3 14 7 15 2 16 -2 18 -5
~<зли 9 2 13 6 16 -3
~<змі 9 3 14 -6 15 24 16 -2 17 -2 18 -7
~<зро 9 -3 10 -2 11 -2 14 -4 15 -2 16 -2 17 -2 18 27
~<зуп 4 3
~<зі> 2 2 3 4 7 13 9 3 10 -2 14 -4 18 -5
~<зір 6 3 7 6 8 2 9 -6 14 -2
~<иде 1 3
~<каб 2 9 5 19 9 -2 10 5 11 -2 12 -7 14 -3 15 -2 16 -4 18 -6
~<кап 9 2
~<ква 0 10 8 9 9 -3 10 -2 11 -5 18 -3
~<кви 18 4
~<клю 14 -2 15 15 18 -4
~<кол 0 5 4 -4 7 -6 9 9 10 5 13 -3 14 -3 15 -3 16 -3 17 -2 18 11
~<кон 1 -6 2 -2 10 -2 13 9 14 -2 16 7 18 6
~<кор 2 6 7 3 9 -4 10 8 17 -2 18 -4
~<кот 0 15 9 -2 10 -2 11 10 14 -2 15 -2 16 -2 18 -6
~<кра 9 7 14 7 18 -5
~<кри 3 4 5 4 9 -2 12 -2 15 -2 17 12 18 -4
~<кро 4 5
~<кух 6 -2 9 2 14 3
~<кім 7 10 9 -2 14 -2 18 -2
~<лам 5 -2 10 22 12 -2 14 -2 18 -5
~<лас 18 8
~<лед 1 -6 6 12 11 3 13 7 14 -3 18 -4
~<леж 2 12 10 -3 18 -3
~<лет 14 11 18 -4
~<лис 6 14 14 -4 16 3 18 -5
~<ллє 7 -4 9 6
~<люд 3 5 6 6 9 5 10 -3 12 6 14 -3 15 -2 17 -2 18 -6
~<ліф 5 18 9 -3 11 -2 12 19 13 -2 14 -4 15 -3 16 -4 17 -3 18 -10
~<ліч 9 -2 18 6
~<маб 14 -2 16 9 18 -3
~<маи 10 -2 14 -3 15 -2 16 -3 18 17
~<мал 9 11 11 -2 18 -2
~<мам 5 2
~<маш 1 2 2 17 9 -5 10 -2 14 -2 15 -2 17 5 18 -4
~<мен 3 3 5 9 14 -2 18 -2
~<мер 7 -4 9 2 11 14 12 5 14 -2 18 -4
~<ми> 0 5 4 -5 5 15 9 -2 10 -2 11 -2 12 -2 14 -2 15 -2 18 5
~<мии 7 7 9 -4
~<мож 5 4 6 11 9 2 11 -2 14 -6 15 -2 16 -3
~<між 5 10 8 -4 14 5 18 -3
~<на> 1 4 2 2 5 -4 6 5 7 -3 10 -2 11 -3 12 4 13 -2 14 5 15 3 16 2 17 -3 18 -4
~<над 6 6 9 7 11 2 14 -2 18 -3
~<нам 0 14 7 -4 8 3 9 3 11 -7 13 3 14 -2 18 -2
~<нап 10 22 11 -2 14 -3 15 -2 18 -8
~<нас 5 7 7 3 9 8 10 -2 11 -2 12 -2 18 -4
~<не> 0 -2 1 -2 2 -3 3 -2 4 4 7 4 12 5 13 5 14 -3 17 -3 18 -3
~<нед 12 6 14 -2 16 8 18 -4
~<нем 7 -7 9 15 10 5 11 9 13 -2 14 -4 15 -2 16 -2 17 -2 18 -2
~<ніх 11 -2 14 -2 16 3 18 10
~<ніч 1 10 8 3 9 -2 10 -2 11 -2 14 -3 15 -2 16 -6 18 13
~<обл 14 13 18 -4
~<ого 7 -2 9 4
~<опа 9 -2 11 15 18 -4
~<пад 7 -2 9 2
~<пал 1 3
~<пар 7 17 9 -6 10 -2 11 -2 15 -3 16 -2 17 -2 18 6
~<пах 1 2
~<пер 2 6 4 -2 5 -4 7 4 9 -6 11 -2 14 6 15 -3 16 3 17 -2 18 2
~<пла 1 -17 7 3 14 9 18 15
~<пли 1 2 2 -2 6 -3 10 -2 13 4 14 9 18 -2
~<поб 3 -5 17 -9 18 19
~<пов 1 7 5 4 6 4 11 -2 12 8 14 -2 15 2 16 -6 17 -2 18 -7
~<пог 0 12 3 12 7 -3 9 5 11 -7 13 5 14 -2 15 -2 17 -4 18 -9
~<под 9 -3 10 2 11 -2 14 9 15 -2 16 10 18 -6
~<пож 1 -6 9 -2 10 -2 12 -2 14 17 15 -2 16 -2 18 10
~<пок 9 -2 11 3 14 -2 15 -2 16 10 18 2
~<пол 12 4 16 -2
~<пор 4 2 7 -4 9 4 12 2 18 -2
~<пос 6 -2 7 -4 9 3 14 -5 15 -2 16 20 18 -2
~<пот 4 3 14 -2 18 9
~<поф 8 -2 14 20 15 -2 18 -5
~<пош 14 2 15 5
~<пра 2 13 9 -5 12 3 13 2 14 -2 16 -2 18 -5
~<при 1 -13 5 -2 6 7 8 -2 9 -3 10 -2 11 -2 12 9 14 -5 15 -3 16 7 17 -2 18 16
~<про 2 -2 4 7 5 -2 7 3 9 3 10 4 11 -4 12 3 13 -2 14 -2 15 4 16 2 17 -2 18 -6
~<пят 5 4 12 2 18 -3
~<пів 5 6 18 -2
~<під 2 -2 5 -2 7 7 8 2 9 -4 10 -2 14 7 15 -3 16 2
~<піс 7 -8 9 6 14 -2 16 2 18 11
~<піш 1 5 7 2 12 3 13 -3
~<рак 7 7 9 4 18 -3
~<ран 3 -3 9 -2 14 -2 17 18 18 -3
~<рем 6 -2 7 -8 9 4 14 9 15 -2 17 9 18 -5
~<роб 4 3
~<роз 2 2 5 -3 8 -2 9 -2 10 3 12 4 14 -2 15 -2 16 18 18 -6
~<сам 3 -3 16 -2 17 7 18 4
~<сві 1 -2 10 13 12 3 16 -2 18 -4
~<сил 4 2
~<сиф 9 4
~<скл 6 8 8 -2 14 -2 16 5
~<скр 14 11 15 3 17 -4 18 -2
~<сме 12 -2 16 6
~<смі 1 10 9 -2 10 -2 14 -2 15 -2 16 12 18 -5
~<соб 5 3 9 -2 10 -2 11 -2 12 -2 14 -2 15 -2 17 14 18 2
~<спа 2 2 18 -2
~<спр 7 13 14 -3 18 -2
~<сте 6 2 7 8 9 -3 10 -3 11 -2 14 20 15 -3 17 -2 18 -9
~<сто 5 7 7 -6 9 8 11 2 18 -3
~<стр 2 4 3 2 9 2 10 2 16 -2 18 -2
~<сті 6 9 9 -3 10 -3 11 -2 13 -2 14 8 15 -3 16 11 18 -9
~<сус 1 13 3 2 5 -2 9 -2 14 -3 15 -2 17 3
~<схо 6 -2 7 -5 9 6 15 -2 16 12 17 -2 18 -3
~<сьо 12 5
~<тар 16 2
~<тем 12 3
~<теп 11 3
~<тер 9 3 11 3 18 6
~<теч 7 4 9 5 13 3 18 -2
~<тиж 9 3 11 11 14 -2 18 -4
~<тор 4 -2 18 2
~<тра 1 -2 9 3 14 -2 16 10 18 -4
~<тре 9 2 10 5 11 -2 14 10 18 -5
~<три 6 7 8 6 16 -3
~<тро 6 2 14 3 15 5 18 -2
~<тру 0 3 7 3 9 15 10 -2 14 -2 15 -2 18 -5
~<трі 1 -2 2 -9 6 2 9 17 10 -2 14 3 15 7 16 -2 18 -7
~<тяг 1 -2 13 8 16 2 18 -2
~<уже 5 19 9 6 12 -10 14 -2 16 -2 18 -4
~<уні 7 3 9 9 18 -3
~<усе 7 2 12 2
~<ход 5 -2 6 8 12 12 16 -3 18 -6
~<хол 9 8 13 6 14 -2 18 -3
~<хоч 18 9
~<хто 3 -6 5 2 8 2 12 3 16 -4 17 -3 18 14
~<це> 7 -8 9 7 18 5
~<цег 14 -2 16 4
~<чер 9 4
~<чи> 4 -2 18 10
~<чол 3 2 4 2 18 -2
~<чут 1 2
~<шви 4 3 14 -2 18 9
~<шип 0 5
~<шла 7 4 9 -4
~<шма 16 3
~<шос 5 4 14 -3 15 -2 16 -2 18 13
~<шум 11 8 17 -3
~<щит 2 3
~<що> 7 -6 9 15 11 -2
~<щос 1 13 9 -2 10 -2 14 -3 15 -2 16 12 18 -9
~<іде 5 2 12 4
~<із> 5 8 7 -7 9 5 12 -3 16 7 18 -5
~<іск 2 14 13 2 15 -12
~abe> 9 -2 10 -2 11 -2 14 -3 15 20 16 -2 17 -2 18 2
~abel 2 3 10 11 18 -4
~aben 1 2 3 -2 7 6 17 3 18 -6
~aber 9 2 12 3
~abfl 9 9 16 -2
~abge 6 -3 7 3 9 -3 14 6 15 12 18 -4
~able 2 -6 4 2 10 8
~abou 0 2
~abov 1 2 7 3 16 3 17 6 18 -4
~abre 18 4
~aby> 2 -3 11 2 17 6 18 -2
~ace> 4 -5 18 17
~ach> 1 3 2 -2 5 10 6 9 10 -2 11 -2 13 3 14 -3 15 -2 16 -4 18 -4
~achb 0 4 3 -4 16 2 17 13 18 -7
~ache 6 -4 7 16 18 -5
~achi 2 9 9 -4 13 3 16 -2 18 -2
~acht 0 -3 5 -2 7 -2 9 -2 10 -2 14 -4 15 -2 17 24 18 -7
~ack> 1 15 4 -6 5 4 7 -2 9 3 10 12 11 -3 12 -2 13 -2 15 -4 16 -3 17 -4 18 -5
~acke 5 -6 9 16 10 -2 12 6 14 2 15 -3 16 -2 18 -6
~ackl 1 4 2 -12 15 13
~acro 2 10 16 -2 18 -2
~adac 17 2
~ade> 6 2 14 -2 15 -2 18 4
~aden 1 -7 18 8
~adia 0 -2 7 3 9 -2 11 17 14 -2 16 -4 18 -4
~adin 7 4
~ady> 5 5 12 -3
~afte 14 2 18 8
~agai 1 -3 2 -3 5 -3 7 -2 9 -2 12 7 14 3 15 -3 16 -3 17 -3 18 15
~age> 2 -5 6 2 7 4 9 -3 10 5 11 -3 14 -3 15 5 16 4 17 -2
~agen 5 4 6 2 7 -2 8 3 10 -2 12 2 14 3 15 -2 16 -2 18 3
~agt> 3 -6 17 13 18 -3
~ahle 10 3 18 2
~ahlt 1 -10 18 13
~ahn> 7 3
~ahr> 1 -8 6 4 14 7 18 3
~ahrr 10 -2 14 6 15 6 18 -3
~ahrs 2 3 12 11 16 -2 18 -3
~ahrt 12 2
~aid> 3 -3 14 -2 18 12
~ail> 4 -2 14 19 18 -4
~aili 7 10 9 -2 18 -2
~ain> 2 -2 5 -2 6 -2 9 3 11 -3 12 4 14 12 15 -4 16 -5 17 -4 18 3
~ains 7 -2 9 -4 11 -5 14 5 16 8 18 2
~aint 4 2 14 7 16 -2
~air> 0 9 6 7 9 -2 13 -4 18 -3
~airs 1 5 2 -2 3 8 4 -4 6 4 7 4 9 -3 11 -2 14 -4 15 -2 16 -4 17 2 18 4
~airw 1 -9 16 10
~ake> 15 11 17 -2 18 -2
~aked 7 2
~akes 0 6 5 -2 6 -2 9 2 10 -5 11 -2 12 12 14 7 15 -2 16 -2 17 6 18 -12
~akin 3 9 5 -4 6 6 7 -2 9 3 11 4 12 3 14 -2 17 -2 18 -5
~aks> 2 -2 9 -2 11 -3 13 4 14 14 15 2 17 -2 18 -3
~alar 1 4 5 3 9 -2 10 -4 11 -2 14 -2 15 8 16 -2 17 9 18 -6
~alco 1 -2 4 -2 5 8 6 -2 9 -2 11 -2 14 -3 15 -2 16 8 18 6
~alf> 5 2 10 3
~alk> 6 2 8 11 18 -5
~alko 7 -2 9 -2 14 9 18 4
~all> 1 -2 2 -2 6 -3 10 5 11 -4 16 3 17 2 18 9
~alle 5 3 6 -3 7 -4 9 4 12 4 14 3 15 -2 16 -2
~alli 14 -2 18 6
~alls 6 -4 16 5
~allt 16 4
~allw 1 2 7 2 16 2
~almt 1 4 2 2 13 -2 16 -2
~alt> 5 -2 9 -2 10 -2 11 16 12 2 14 5 15 -2 18 -10
~alte 2 2 9 -2 10 9
~alve 7 4
~ame> 6 -2 7 5 9 -2 10 -2 14 11 16 -3 17 -2
~ames 1 4 9 3 11 -3 18 -2
~amin 5 6 12 -3 16 -2
~amme 5 2 9 -2 13 5 14 -4 15 -2 17 6 18 5
~amp> 2 5 7 -2 10 6 18 -2
~ampe 1 -2 2 3 10 9 12 -7 17 2
~ance 2 -2 4 -3 6 11 8 -7 9 -3 11 -2 14 6 15 -4 16 4 17 -2 18 9
~anch 10 4
~and> 0 2 3 3 4 3 5 3 7 2 9 -2 10 -2 11 -3 15 -2 16 -4 17 2
~ande 14 14 15 -2 18 -4
~andi 10 2 14 -2 18 10
~andl 1 2 2 -2 5 6
~anel 6 5 14 -3
~anfa 2 10 12 2 13 -4 18 -2
~ang> 2 -3 3 2 6 2 8 -3 9 -2 14 -4 15 4 17 8 18 3
~ange 1 3 3 4 5 3 6 -2 14 -2 15 6 17 -2 18 -3
~angi 2 3 5 2 18 -2
~angs 2 -4 10 5 12 2 14 -2 17 10 18 -5
~angt 5 -2 6 6 12 7 14 -3 18 -2
~ank> 9 -2 10 -2 13 8 14 -3 15 -2 16 -3 18 14
~anke 14 -4 15 -2 17 -2 18 17
~anks 1 -2 15 -2 18 10
~ann> 8 5 9 -2 10 -2 14 -6 16 -2 17 3 18 9
~anne 9 2
~annt 10 4
~answ 5 3 12 -3
~ant> 0 -2 1 5 5 8 6 -2 7 4 9 -6 10 -3 11 -2 12 -2 13 -2 14 -5 15 7 16 -4 18 4
~any> 5 -2 8 2 10 -2 14 -3 15 -2 18 18
~anz> 1 2
~anze 0 -2 5 -6 9 2 11 2 12 6
~appe 10 -3 11 -4 12 -2 14 -4 15 22 16 -2 17 -3 18 2
~apse 6 2 14 7 18 -3
~aput 9 -2 11 -2 12 2 15 -2 18 12
~arag 6 3 7 6 9 -2 10 5 11 -3 14 3 15 -2 16 5 18 -6
~arbe 1 -2 4 2 6 -2 14 2 16 2
~ard> 2 13 3 3 5 -3 7 2 9 -2 10 -5 11 -2 12 -6 14 4 15 -2 16 -4 17 9 18 -2
~arde 14 7 15 -2 18 5
~ards 6 2 14 5
~are> 0 -2 1 7 3 4 7 2 11 -5 12 -3 14 -8 15 -3 17 4 18 9
~aret 16 5
~arin 0 6 3 -2 9 -2 11 -2 14 -2 15 22 18 -12
~ark> 9 -4 10 25 11 -4 14 2 15 5 16 -2 17 -4 18 -10
~arke 14 5 16 -2 18 7
~arks 0 2 2 12 15 -9 16 -2 18 6
~arm> 1 3 2 5 5 2 9 -8 10 -4 11 5 14 -3 15 6 16 -3 17 11 18 -8
~arme 3 2 11 12 18 -5
~arn> 17 5 18 -2
~arou 15 9 18 -2
~arpe 16 3 17 4 18 -2
~ars> 4 -7 7 -5 18 16
~art> 4 -4 9 -2 13 3 17 6 18 3
~arte 5 5 11 3 12 -4 18 -2
~arz> 1 4 2 -2 9 -2 10 -2 11 -2 14 22 15 -2 17 -2 18 -8
~asch 13 11 14 -2 18 -3
~ase> 2 -2 4 -4 7 -3 8 -2 9 3 11 -2 12 -2 18 17
~asem 7 7 11 -3 12 5 18 -3
~ashe 1 -3 8 2 13 13 14 -2 18 -3
~ashi 2 10 9 -3 16 -2 18 -2
~asin 7 3 9 2
~asle 0 2
~ass> 8 2 14 -2 16 9 18 -2
~assa 6 2
~asse 2 3 5 -2 7 3 9 11 10 -2 11 5 15 -3 16 -3 18 -6
~asst 11 8 18 -2
~ast> 2 -4 4 -2 5 -4 6 3 7 -4 12 2 15 6 17 -3 18 15
~aste 2 3 9 15 10 -2 11 -2 14 -4 15 2 16 -2 17 -2 18 2
~asti 1 2
~asza 18 3
~atch 5 -2 7 -6 12 9 14 2 16 -3 17 9 18 -4
~ate> 4 2 6 -2 11 -3 14 -6 15 14 17 8 18 -6
~aten 3 7
~ater 0 2 6 -2 7 7 9 13 10 -2 11 6 14 -3 15 -2 16 -2 17 -2 18 -7
~ath> 2 10 4 6 9 5 10 -5 14 -3 16 3 18 -6
~athe 1 8 4 5 18 -2
~athr 3 10 6 -2 10 4 14 3 18 -5
~atin 2 -2 9 -2 11 20 14 -2 18 -7
~ator 0 -2 7 2 9 -2 10 -2 11 13 12 7 14 -3 15 -2 16 -5
~ats> 9 -2 11 8 14 -2 17 12 18 -7
~atta 4 -4 14 7 18 3
~atte 6 6 7 -2 9 13 10 -2 14 -5 15 5 17 -2 18 -6
~atz> 7 -2 10 -2 16 -2 18 13
~aub> 9 -2 14 -2 16 3 18 12
~auch 1 2 5 -2 7 7 9 -2 10 -2 11 5 12 -2 14 -3 15 6 16 2 17 -2 18 -4
~auf> 5 3 6 -2 9 -2 10 -2 11 -2 14 -2 16 14
~aufe 14 -3 15 13 18 -5
~aufg 5 -2 8 2 12 5 16 -2
~auft 9 2 16 2 18 -2
~aufz 10 2 12 13 14 -2 18 -5
~augh 1 4 6 -4 18 8
~ault 9 3
~aum> 1 4 10 7 12 -7 14 8 16 -3 18 -3
~aund 13 7
~aus> 0 5 1 5 2 3 5 5 6 2 7 2 8 4 9 -2 11 -2 12 -3 14 -5 15 -3 16 -3 17 -2
~ausc 7 -2 9 11 10 3 14 -3 15 3 18 -3
~ause 16 -4 18 7
~ausf 7 -2 10 4
~ausg 8 3 9 -2 14 -3 15 18 16 -2 18 -8
~aust 6 -2 8 4 10 -2 14 9 16 -2 17 -2 18 2
~ave> 3 -2 6 7 10 -2 14 -3 15 -2 16 -2 18 8
~avin 1 3 3 2 4 2 15 -2
~away 5 -2 9 -2 14 -2 18 17
~ays> 3 10 7 -9 9 8 10 4 11 -3 14 -3 15 -2 16 -2 17 2
~baby 2 -3 11 2 17 6 18 -2
~back 5 8 9 8 10 -2 11 -2 13 2 14 -2 15 -2
~bad> 14 4 16 2
~bade 9 2
~balc 1 -2 4 -2 5 8 6 -2 9 -2 11 -2 14 -3 15 -2 16 8 18 6
~balk 7 -2 9 -2 14 9 18 4
~band 3 -11 4 2 18 12
~bang 2 -4 11 2 17 16 18 -6
~bar> 1 -3 3 -3 16 3 17 11 18 -5
~bari 0 7 3 -2 17 2 18 -2
~barn 17 5 18 -2
~base 7 7 9 2 11 -3 12 5 18 -3
~basi 7 3 9 2
~bath 3 8 4 6 6 -2 9 3 10 2 11 -2 15 -2 16 -2 17 -2 18 -7
~batt 6 -2 9 16 10 -2 14 -5 15 7 16 -2 17 -2 18 -4
~baum 14 9
~beck 7 -2 9 3
~bedr 1 -3 3 9 8 -2 15 2 16 2 18 -4
~been 5 6 7 -2 9 2 12 -4 14 -2 15 15 17 -3 18 -7
~behi 0 7 5 6 9 -2 13 -3 14 2 16 4 18 -7
~bei> 0 5 1 -3 6 -2 7 13 9 -3 10 -2 11 -2 14 -5 15 -2 16 -3 17 -2 18 11
~beim 2 2 12 2 18 3
~beko 2 2 18 6
~bel> 2 2 6 -2 7 -2 8 -2 9 -3 10 6 11 -2 14 -5 15 -3 16 -4 17 17 18 4
~bell 2 9 10 13 14 -3 15 -6 17 3 18 -4
~belo 12 3
~ben> 0 4 7 5 11 -2 14 -2 16 2 18 -5
~bena 17 6
~benc 14 5 18 6
~bend 3 -2 17 4
~ber> 5 -2 6 4 7 -3 9 -2 18 3
~berf 18 2
~besc 1 -3 18 5
~bflu 9 9 16 -2
~bgef 6 -3 14 10
~bges 7 2 18 2
~big> 6 9 14 -2
~bike 9 -2 10 -2 14 -3 15 28 16 -2 18 -10
~bill 4 -5 18 8
~bin> 1 10 5 2 16 -8 18 6
~bins 7 -3 16 8 18 -2
~birn 10 10 18 -2
~bis> 17 2
~bit> 7 -2 9 -3 10 10 11 -4 14 3 16 -2 17 -2 18 9
~bitt 0 4 5 -2 6 -2 7 -2 10 2 11 8 12 -3 15 2 17 -2 18 2
~blac 1 20 4 -6 9 -2 10 17 11 -2 14 -3 15 -2 16 -2 17 -4 18 -8
~ble> 2 -6 10 7 18 8
~blee 11 9 18 -4
~blei 10 2 16 3
~blin 6 2 9 -2 10 5 15 5 16 -2 18 -3
~bloc 4 -7 15 8 18 4
~blow 0 13 1 -3 6 3 7 -2 9 -3 14 -3 16 2 18 -2
~boar 5 -4 12 -7 14 7 18 10
~bode 1 2
~body 2 -2 11 2 12 -8 14 -2 16 11 17 -2 18 8
~boil 0 3 7 2 9 -4 11 15 15 -2 18 -5
~bour 1 -7 5 -2 6 -3 7 -4 12 4 15 -7 16 4 17 10 18 10
~bout 0 2
~bove 1 2 7 3 16 3 17 6 18 -4
~box> 2 2 14 3 15 2
~bran 1 -2 10 2 14 5 15 5
~brau 1 -4 4 3 7 10 10 -3 11 8 14 -2 15 2 16 -3
~brea 1 6 3 10 4 8 5 -5 12 3 15 -2 17 -2 18 -7
~brec 18 4
~bren 1 5 9 -2 11 21 13 -2 14 -3 15 -2 16 -3 18 -7
~bric 6 8 14 -2 18 -2
~brie 14 2 15 6 18 -2
~broc 6 7 7 -3 9 9 10 -2 14 -7 16 -2 18 5
~brok 1 -2 4 4 5 4 6 -2 7 3 8 -7 9 -4 12 -3 13 -2 14 6 15 -3 16 5 17 -2 18 5
~brow 2 2 7 -2 9 2
~buck 7 2
~buil 0 12 1 -3 7 -4 8 2 14 -2 17 5
~bulb 2 -2 10 7
~burn 10 4
~burs 7 7 11 -2
~but> 1 2 11 2 13 3 18 -2
~butt 10 -4 12 8
~buzz 2 -17 17 12 18 15
~cabl 2 -6 10 8
~call 0 -2 10 -2 12 6 14 -2 15 -2 16 -2 18 9
~came 0 -2 6 -2 7 8 9 -4 10 -2 11 2 14 13 15 -2 16 -3 17 -2
~can> 3 -9 5 5 6 -2 8 8 9 -3 10 -2 12 -5 14 -4 16 -2 18 19
~cant 1 6 5 10 6 -2 7 4 9 -6 10 -3 11 -2 14 -5 15 8 16 -3 17 -2 18 -4
~car> 3 -2 5 -3 9 -4 10 20 11 -3 12 -2 13 -2 14 -5 15 17 16 -3 17 6 18 -15
~carp 16 2 17 4 18 -2
~ced> 7 -2 13 9 14 3 18 -5
~ceil 2 2 7 2 9 -3 14 4
~cell 7 -3 8 -2 9 -2 11 -5 14 -2 15 2 16 3 18 18
~chal 2 2 10 11 18 -4
~chan 2 -7 15 14 18 2
~chba 0 4 1 -2 3 -4 9 11 10 -2 14 -4 15 -2 16 2 17 12 18 -8
~chbe 9 2
~che> 1 -2 7 7 9 -4 12 2 15 2 17 4 18 -2
~chec 7 -2 9 2 15 2
~ched 5 -2 12 10 16 -3 18 -4
~chei 1 -3 8 4 14 -2 16 -2 18 5
~chen 3 -2 7 6 9 4 10 -3 11 -3 12 -2 13 -2 14 2 15 -2 16 -3 17 -3 18 9
~cher 2 2 10 4 14 -3 15 12 16 -2 18 -4
~chge 6 5 10 4 14 -2 18 -2
~chil 3 2 11 -2 15 5 16 -2 17 -2 18 4
~chim 14 3
~chin 2 8 9 -3 13 10 14 -2 16 -2 17 -2 18 -3
~chla 2 2 3 -4 6 -2 8 3 9 -2 17 14 18 -4
~chle 0 2 13 4
~chli 8 4 9 -2 10 -2 11 -2 13 2 14 2 15 -3 17 -2 18 10
~chlo 8 6 14 -3 15 7 18 -2
~chlu 2 2 7 -7 8 13 9 -2 10 -2 14 -3 15 9 16 -2
~chma 10 3 13 6 17 -2 18 -2
~chme 11 -2 15 10 18 -3
~chmo 2 2
~chne 10 -2 12 2 14 -2 16 6 18 4
~chnu 18 6
~chon 7 3 9 -2 14 -2 18 11
~chos 0 7 12 3 18 -4
~chra 13 9 14 6 18 -3
~cht> 6 -2 9 2 11 7 13 3 14 -2 18 -6
~chte 3 4 12 3 14 -2 17 -2 18 8
~chti 12 2
~chts 3 -2 9 -2 11 -2 14 -4 15 -2 16 -2 17 26 18 -6
~chwa 1 5 2 -2 10 -2 11 -2 14 21 15 -2 16 -2 17 -2 18 -8
~chwe 4 2 14 6 18 -3
~chwi 0 7
~ckdo 2 2 10 7 18 -2
~cke> 6 5 16 2
~cked 2 -4 5 7 9 3 10 -2 11 -2 14 -4 15 17 16 -2 18 -8
~ckel 6 -2 9 26 10 -3 11 -2 15 -3 16 -2 17 -2 18 -7
~cken 2 2 6 9 7 2 14 -3 18 -2
~cker 0 -2 5 -5 6 -9 10 -2 11 5 12 11 14 10 18 -2
~cket 10 8 18 -2
~ckin 3 9 14 5 18 -4
~ckli 1 4 2 -10 15 10
~ckne 1 2 13 5 18 -2
~cks> 18 4
~ckt> 2 7 10 -2 12 2 13 -4 14 -4 15 -2 17 16 18 -6
~clea 4 2 14 -2 15 -2 18 4
~clos 8 -5 13 2 14 3 17 4
~cold 5 7 7 -2 9 3 11 7 18 -6
~coll 6 2 14 7 18 -3
~com> 15 6 18 -2
~come 1 -2 5 -2 9 -2 11 4 12 5 16 2 17 -2 18 5
~comi 1 3 2 2 7 3 9 -2 14 2 15 -2
~cony 1 -2 4 -2 5 8 6 -2 9 -2 11 -2 14 -3 15 -2 16 8 18 6
~cook 0 9 9 -2 16 7 17 -5 18 -3
~corr 1 3 14 -2 16 3 17 7 18 -3
~coul 5 -3 9 -2 10 -3 11 -2 12 -7 14 9 16 -2 17 -2 18 17
~cove 10 4
~crac 1 3 2 -10 6 2 9 2 14 4 15 10 17 -2 18 -3
~crea 5 5 6 8 12 -3 14 3 16 -2 17 -2 18 -3
~cros 2 10 16 -2 18 -2
~ctio 10 11 12 2 18 -4
~ctor 15 7 18 -2
~ctri 0 -2 10 6 14 -2 18 6
~cupb 14 3
~cut> 10 9 11 -2 14 -2 18 3
~dach 1 4 6 14 14 -8 16 -3 18 3
~dank 14 -5 15 -2 16 -2 17 -2 18 19
~dark 10 5 18 -2
~das> 6 6 7 2 12 -2 13 -2 14 5 15 2 16 -2 17 -2 18 -2
~day> 1 -3 9 -3 10 2 11 -3 13 -2 14 -5 15 -3 17 7 18 20
~days 8 2 17 2
~ddle 5 18 7 -2 11 -3 14 -4 15 -2 16 10 17 -2 18 -9
~dead 10 3 15 3
~deck 6 8 9 7 10 7 14 -3 15 -2 18 -6
~ded> 4 2 7 4 18 -3
~defe 10 7 12 -3 14 -2 15 3
~deli 0 5
~dem> 1 4 5 -3 10 -2 11 -2 16 -3 17 -2 18 10
~den> 1 -3 2 3 5 -2 6 -2 9 2 10 -2 13 -3 14 12 16 -3 17 6
~der> 6 4 9 -3 10 -2 11 2 12 2 14 2 15 -2 16 2 18 -7
~dert 13 5 18 -2
~det> 1 -3 9 -2 10 -2 11 25 13 3 14 -3 15 -2 16 -2 18 -7
~dete 15 7 18 -2
~dewa 7 -8 9 12
~dge> 9 -3 13 7
~dges 0 7 12 3 18 -4
~diat 0 -2 7 3 9 -2 11 17 14 -2 16 -4 18 -4
~dich 9 4
~die> 2 -2 3 -2 7 3 11 4 13 -2 14 4 18 -5
~dig> 4 -2 16 2 18 2
~ding 3 6 5 -2 6 8 12 2 14 -6 15 -3 16 -3 17 -4 18 4
~dirt 11 -2 13 3 14 8 16 -3 18 -3
~dish 13 7
~dizz 0 5 11 -2
~dle> 1 2 5 5 7 -2 11 -3 14 -2 16 10 18 -3
~dlic 12 3 17 4 18 -4
~dly> 8 -5 17 6
~does 5 -3 9 2 11 -2 12 11 13 8 14 -2 15 4 16 -2 17 -2 18 -7
~dont 1 2 8 -5 17 5
~door 1 3 5 3 7 -2 8 4 9 -3 10 -3 11 -3 12 -2 14 12 16 -2 17 2 18 -9
~dor> 1 3 14 -2 16 3 17 7 18 -3
~dose 4 2 10 7 18 -2
~dow> 1 12 14 2 15 -2 18 -2
~down 2 20 5 -4 7 2 9 -3 10 -8 11 -2 12 8 14 7 15 -2 16 -3 17 -2 18 -10
~dows 11 3
~drai 7 -3 9 3 13 4 16 5 18 -3
~dreh 11 6 15 5 18 -3
~dren 9 2 18 2
~dril 17 3 18 2
~drin 10 -2 11 12 14 -2 15 -2 18 3
~drip 9 11 18 -3
~droh 3 12 14 -2
~droo 1 -3 8 -2 14 2 15 3 16 2 18 -2
~drop 4 -2 6 -2 7 -5 9 4 11 4 14 -2 18 6
~druc 7 9 9 -4
~dry> 13 7
~drye 13 4
~dump 7 2 16 2 18 -2
~durc 2 8 6 6 10 2 13 -4 14 -3 16 -2 18 -3
~dusc 9 5
~each 5 20 6 -2 8 2 14 -3 15 -2 16 -2 17 2 18 -8
~ead> 7 -7 9 8 12 2 15 2
~eada 17 2
~eadi 7 2
~eak> 7 2 9 19 10 -2 11 -2 13 -2 14 2 15 -2 16 -2 17 -2 18 -7
~eaki 3 9 5 -4 6 6 7 -2 9 3 11 4 12 3 14 -3 17 -2 18 -5
~eaks 2 -2 9 -2 11 -3 13 4 14 14 15 2 17 -2 18 -3
~eam> 9 3
~eami 5 6 12 -3 16 -2
~eane 4 2 16 2
~ear> 5 7 11 7 12 -6 14 2 15 -2
~earl 4 -9 6 6 14 -2 18 9
~ears 7 -5 18 9
~ease 2 -2 4 -5 7 -3 8 -2 9 2 11 -2 12 -2 18 18
~eat> 0 -2 9 4 11 -2 13 5
~eate 0 2 3 7
~eath 1 7 4 9 7 -2 18 -4
~eati 2 -2 9 -2 11 21 14 -2 17 2 18 -7
~eave 16 4
~eben 14 -2 16 3 17 5
~ebli 9 2
~ebod 2 -2 11 2 12 -9 14 -2 16 14 17 -2 18 4
~ebra 10 4
~ebro 6 3 9 10 10 -2 14 -7 16 -2 18 6
~echn 18 6
~echt 0 6 1 -2 9 3 18 -2
~eck> 7 -3 14 2 18 2
~eckd 2 2 10 7 18 -2
~ecke 6 8 7 -2 9 8 14 -3 18 -4
~eckt 12 2
~ecti 10 11 12 2 18 -4
~ecto 15 7 18 -2
~ectr 0 -2 10 6 14 -2 18 6
~eder 8 15 9 -2 10 -2 14 -4 15 -3 18 3
~edin 11 5 18 -2
~edro 1 -3 3 9 8 -2 15 2 16 2 18 -4
~eds> 2 -3 6 -2 9 5 10 -2 11 -2 14 19 15 3 16 6 17 -2 18 -13
~eed> 11 7 14 -2 18 4
~eedi 11 5 18 -2
~eeds 2 -3 6 -2 9 5 10 -2 11 -2 14 19 15 3 16 6 17 -2 18 -13
~eeks 9 4 11 -2
~een> 5 6 7 -2 9 2 12 -4 14 -2 15 15 17 -3 18 -6
~eep> 9 -2 10 -2 11 -3 14 -4 15 20 16 -2
~eeps 5 -5 7 2 9 -2 10 -12 11 21 12 2 14 -2 15 -2 17 -2 18 6
~eer> 5 -2 12 5 15 2
~eet> 7 -3 8 23 14 -7 15 -2 18 -4
~efal 5 5 6 -5 8 -2 11 2 14 6 18 -2
~efek 10 7 12 -3 14 -2 15 3
~efga 7 14 9 -3 18 -6
~efka 14 2 15 6 18 -2
~eft> 1 -2 3 -3 16 7 17 -2 18 5
~egel 5 -7 6 5 12 11 14 -2 18 -3
~egen 3 9 5 -2 10 -2 12 2 14 -3 17 5 18 -6
~egne 6 4
~egt> 10 4 16 8 18 -4
~ehen 0 2 10 2 11 5 18 -2
~ehin 0 7 5 6 9 -2 13 -3 14 2 16 4 18 -7
~ehr> 7 13 10 -2 12 2 16 -3
~eht> 1 8 11 -2 12 3 14 2 15 4 16 -2 18 -9
~ehwe 6 2 16 -2
~eibt 10 2 16 3
~eich 14 2
~eift 0 4 11 3 18 -2
~eigh 1 -7 5 -2 6 -3 7 -4 12 4 15 -7 16 4 17 10 18 10
~eigt 1 4 2 -2 11 7 13 3 14 -2 18 -3
~eili 2 2 7 2 9 -3 14 4
~eim> 2 2 12 3
~eime 18 3
~ein> 3 -3 5 -4 6 2 7 -2 9 5 10 -2 11 3 12 2 14 -3 16 -2 17 2 18 2
~eine 1 -3 3 5 4 2 6 -6 7 -3 8 2 9 -2 11 -2 12 2 13 3 14 3 16 -4 18 7
~einf 18 7
~eing 3 3 6 2 8 2 14 -4 17 -2 18 6
~eini 1 -4 6 -2 12 -2 16 3 18 5
~eins 2 4 6 5
~eiss 1 12 6 11 10 -2 13 2 14 -5 16 -4 18 -7
~eit> 3 2 5 2 12 4 16 2 17 -2 18 -3
~eite 11 -2 14 -3 18 10
~eitu 0 5 18 -2
~eizk 11 5
~eizu 0 -3 11 16 18 -3
~ekip 1 2 14 6 18 -2
~ekom 6 6 14 -3 18 3
~eks> 9 4 11 -2
~ekt> 10 7 12 -3 14 -2 15 3
~elan 14 9 18 -3
~elbe 0 5 7 -3 16 4
~elde 15 10 18 -3
~elec 0 -2 10 6 14 -2 18 6
~elev 5 2 10 -2 12 11 18 -3
~elf> 14 -2 15 23 18 -11
~ell> 1 -4 2 5 4 -2 10 7 11 -2 15 -4 16 4 17 -2 18 2
~ella 5 -2 7 -3 8 -2 9 -2 11 -5 12 4 14 -2 15 2 17 -2 18 17
~elle 1 -2 6 -2 9 -2 10 6 14 5 16 2 17 -2
~ello 0 12 1 -2 5 -2 7 -2 8 2 9 -3 11 -2 14 -2 15 -2 16 -2 17 -2 18 10
~ells 11 3 13 3 16 6 18 -4
~ellt 9 -2 16 -2 17 4 18 8
~elow 12 3
~elp> 1 -2 18 6
~els> 6 3 9 -3 11 -2 14 -5 15 25 18 -11
~elt> 7 2 9 10 10 -2 11 -2 14 3 15 -2 16 -2 17 3 18 -6
~ely> 12 4
~eman 5 6 9 -2 10 -2 12 -2 14 -2 15 -2 16 -4 18 15
~emen 2 -4 7 6 11 -2 12 4 18 3
~emmt 13 2 14 15 18 -4
~empt 5 -2 9 6 12 2 18 -2
~enan 17 6
~ence 14 9 18 -2
~ench 14 5 18 6
~end> 2 -2 11 11 14 -3 15 -2 16 -3 17 4 18 2
~ends 3 -2 17 4
~enev 0 2 2 11 9 -3 13 -7 15 9 17 -2 18 -2
~enge 14 -4 18 11
~enha 1 8 6 -3 16 2 18 5
~enin 3 5 6 -2 7 -2 9 3
~enla 17 10 18 -2
~enn> 2 13 13 -4 18 -2
~ennt 1 6 10 3
~enou 8 11 18 -3
~ens> 9 2 13 4 18 -2
~enst 6 4 14 8 15 -2 18 -4
~ent> 2 -3 5 -2 7 6 11 -3 12 3 14 -2 16 -2 18 9
~enti 7 5 9 -2
~entl 5 9 9 2 11 2 12 -7 18 -2
~entr 2 -7 6 11 9 -2 11 -2 15 3 16 4 17 -3 18 3
~eone 3 8 5 -4 9 -2 10 -2 11 -2 12 2 14 -3 15 13 17 -3
~eopl 12 3 16 3 18 -2
~epar 9 2
~epla 2 -3 7 2 9 8 14 4 16 -2 18 -5
~eppe 1 8 6 2 9 -2 10 -2 18 4
~eps> 5 -5 7 2 9 -2 10 -12 11 21 12 2 14 -2 15 -2 17 -2 18 6
~ept> 13 4
~eral 7 2 9 -2
~erau 8 6 9 -2 15 -3 16 8 18 -3
~erbo 14 3 15 2
~erco 15 6 18 -2
~erd> 1 -3 2 9 11 -2 13 3 18 -2
~erde 2 -2 7 -2 9 4 12 -2 13 -2 14 12 16 -3 17 13 18 -14
~erdg 0 8 12 3 18 -4
~erdr 15 5 18 -2
~ere> 6 2 10 -4 11 -4 14 -4 15 -2 16 2 17 -2 18 13
~erei 13 2
~eres 1 2 5 4 7 -2 11 -6 12 -3 14 5 16 8 18 -3
~erfa 7 3 9 -2 13 4
~erfl 7 -2 16 5
~erha 5 -5 7 2 12 5
~erin 17 7 18 -2
~eris 8 6 9 -2 15 -2
~erle 9 -2 14 -3 15 -2 16 -2 18 18
~erly 8 -3 14 4
~erme 0 2 11 9 18 -3
~ermi 3 -2 16 -2 18 14
~ern> 0 7 7 3 9 -2 11 -2 18 2
~ers> 0 10 9 -3 10 -3 11 -2 14 -3 15 5 16 -2 17 4
~ersc 15 2
~erso 4 2
~ert> 0 -2 1 6 2 -5 5 -5 6 -2 11 3 12 4 13 2 15 4 16 -2 18 -2
~ertu 5 6 8 -5 14 4
~eruc 9 -2 14 -4 16 -2 17 21 18 -5
~erun 1 -3 2 2 7 14 10 4 14 -3 18 -3
~ervi 11 4 12 2 18 2
~erwa 12 3 16 -2 18 10
~ery> 7 -2 10 -2 11 -4 13 5 14 -3 15 -2 16 2 17 20 18 -7
~eryt 1 10 4 -7 7 2
~eryw 16 9 18 -2
~erze 0 8 1 -5
~erzi 4 2 18 -2
~esch 0 5 1 -3 6 -2 8 3 13 2 14 6 16 -2 18 -2
~ese> 6 -14 11 -2 14 11 16 21 18 -6
~esen 6 12 14 -4 18 -2
~esnt 5 -2 9 2 11 -3 12 9 13 9 14 -2 15 4 16 -2 18 -6
~espo 4 2 13 4 14 -3 18 7
~ess> 15 3 16 4 18 -2
~esse 8 9 14 -5
~esst 8 -3 13 3 14 7 15 -2 17 -2 18 5
~essu 7 -2 9 5
~est> 10 -2 14 -2 15 4 16 5 18 3
~este 18 2
~estu 6 2
~etec 15 7 18 -2
~eter 2 -3 7 3 9 6
~ethi 0 7 2 -14 9 -3 10 -2 11 -2 13 -4 14 -3 15 -3 16 2 17 8 18 22
~ets> 5 -4 7 -2 9 -7 10 3 11 11 12 4 13 2 17 3 18 -3
~ette 5 -7 9 2 10 -2 12 9 14 2 16 2 18 -2
~etti 0 2 11 -2 14 -2 15 -2 16 -2 17 -2 18 17
~etwa 15 7 18 -2
~etzt 1 -7 6 -3 14 8 18 11
~euch 1 -2 10 9
~euer 0 5 1 -3 14 -3 15 11 16 -2
~eute 6 5 14 -2 18 9
~evat 5 2 10 -2 12 11 18 -3
~even 6 -2 7 -2 9 4 17 2
~ever 1 3 2 5 4 -3 10 -2 11 -4 13 -5 15 3 17 17 18 -8
~ewis 16 3
~ext> 1 12 14 -8 15 -3 16 4
~fahr 2 2 6 2 9 -2 10 -2 12 11 14 2 15 3 16 -3 18 -5
~fall 5 2 6 -3 10 3 14 2 16 4 18 -2
~fan> 10 7 14 -2
~farb 6 -2 14 2 18 3
~fass 2 10 6 2 13 -4 18 -2
~fast 6 3
~fath 18 2
~faul 9 3
~fehl 6 -2 13 3 14 9 15 3 18 -6
~fekt 10 7 12 -3 14 -2 15 3
~fell 10 3 13 4 18 -2
~fen> 3 2 6 3 9 3 10 -2 11 -2 14 -3 15 8 17 2 18 -8
~fenc 14 9 18 -2
~fens 14 9 15 -2 18 -3
~feue 0 5 1 -3 14 -3 15 11 16 -2
~few> 7 -2 9 3 11 4
~ffen 0 5 1 -4 3 4 6 2 16 -2 18 -3
~ffne 15 4 18 6
~fgar 7 14 9 -3 18 -6
~figh 3 13 9 -2 10 -2 14 -2 16 -2 17 10 18 -5
~fill 7 6 9 -5
~fire 1 10 2 -2 7 -2 9 -3 10 -2 11 -2 12 -2 13 -4 14 5 15 12 16 -3 17 2
~five 14 -2 18 13
~fkas 14 2 15 6 18 -2
~flam 1 3 13 4 18 -4
~flat 1 -2 3 8 4 2 7 3 9 -2 10 5 11 3 14 -3 15 -2 17 -2 18 -4
~flie 6 -14 10 5 14 16 18 -2
~floo 2 -2 5 2 10 2 12 3 14 2
~flow 7 -2 14 -3 16 4 18 10
~flur 2 2 14 -2 15 3 17 -2 18 2
~flus 9 15 16 -2 18 -3
~fob> 15 3
~foot 6 14 10 -2 14 -2 16 -2 18 -3
~for> 1 -2 4 -4 5 4 7 -4 9 2 11 2 12 -2 14 -3 18 10
~frau 3 3 12 3 17 -2 18 -3
~frid 9 -2 13 7
~from 2 2 7 4 9 -3 10 -2 14 -2 15 2 16 2 17 2
~fron 8 -3 14 8 15 2 17 10 18 -7
~fter 14 2 18 8
~full 6 -2 7 -7 9 7 10 -2 14 17 15 -2 16 -2 17 7 18 -10
~funk 2 13 10 2 12 -2 13 2 15 -7
~fur> 18 7
~fuse 10 10 13 -5
~fzug 10 2 12 13 14 -2 18 -5
~gain 1 -3 2 -3 5 -3 7 -2 9 -2 12 7 14 3 15 -3 16 -3 17 -3 18 15
~gang 3 3 6 2 14 -3 15 -2 17 -2 18 7
~ganz 0 -2 9 2 11 2
~gara 6 3 7 6 9 -2 10 5 11 -3 14 3 15 -2 16 5 18 -6
~gard 14 7 15 -2 18 5
~gare 16 5
~gas> 0 6 10 -2 14 -2 15 -2 16 -2 18 9
~gash 1 -3 11 2 13 4 18 -2
~gasl 0 2
~gasz 18 3
~gave 6 19 10 -3 14 -2 16 -2 18 -4
~gebl 9 2
~gebr 6 2 9 10 11 -2 14 -7 16 -2 18 5
~gefa 5 4 8 -2 14 5 18 -3
~gege 3 11 14 -2 15 3 18 -4
~geht 5 3 14 5 15 3 18 -4
~gehw 6 2 16 -2
~geki 1 2 14 6 18 -2
~gel> 2 6 3 -6 5 -6 6 4 12 9 14 -2 17 10 18 -6
~gela 14 6 15 12 18 -7
~gelb 0 5 7 -3 16 4
~gen> 1 6 3 4 7 -6 9 2 10 -3 11 -3 12 3 13 -2 14 -6 15 -4 16 -3 18 11
~gend 10 -2 11 12 14 -3 15 -2 16 -2 17 3 18 2
~gens 9 2 15 4
~gent 5 8 10 -2 12 -7 14 7 18 4
~ger> 3 3 18 6
~gera 16 9 18 -2
~geri 8 6 9 -2 15 -2
~gers 15 9 18 -2
~geru 9 -2 10 -2 14 -4 15 -2 16 5 17 19 18 -7
~ges> 1 -2 5 7 8 20 9 4 12 -7 14 -6 15 -2 16 -2 18 -6
~gesc 0 5 6 -2 8 3 12 2 13 3 14 7 16 -2 17 -2 18 -6
~gesp 9 -2 10 -2 11 -2 12 3 14 -3 15 21 16 -2 17 3 18 -9
~gest 9 -3 14 14 15 4 16 -2 18 -5
~get> 4 8 5 5 9 -4 11 -2 14 -3 18 4
~getr 6 3 17 2
~gets 9 -11 11 14 13 3 18 -2
~gett 0 2 11 -2 14 -2 15 -2 16 -2 17 -2 18 17
~gewa 11 3 14 8 15 -2 18 -4
~gewi 16 3
~ghbo 1 -7 5 -2 6 -3 7 -4 12 4 15 -7 16 4 17 10 18 10
~ght> 2 -5 3 3 4 -2 5 -2 7 -2 9 2 10 3 11 6 12 2 15 -7 16 -5 17 21 18 -12
~ghti 3 13 9 -2 10 -2 14 -2 16 -2 17 10 18 -5
~ghts 6 2 10 7 18 -3
~ging 2 2 5 2 7 2 14 -2 18 -2
~glas 4 2 8 3
~gluc 0 -3 11 7
~gnet 6 4
~goes 10 -2 14 -2 15 2 17 15 18 -3
~goin 1 2 10 -13 11 25 14 -2 15 -2 18 -3
~gone 1 11 16 -4
~good 14 -2 18 9
~got> 5 -2 12 9 16 -3 18 -2
~gril 1 2 14 -2 16 3
~grou 5 5 12 -4
~gska 2 4
~gstu 8 6
~gute 0 6 6 5 14 -2 18 -5
~habe 7 5 10 -2 11 -3 14 -3 15 17 16 -2 17 -2 18 -3
~had> 4 -6 9 2 11 -3 18 11
~hahn 7 3
~half 5 2 10 2 13 4 18 -2
~hall 1 2 2 -4 7 2 10 7 18 -2
~halt 2 2 10 9 12 2 14 -2 18 -2
~hand 1 13 5 4 6 2 14 -2 16 -3 17 -2
~hang 5 2 6 3 10 2 12 4 14 -3 15 6 16 -2 18 -2
~hank 1 -2 14 -3 15 -3 18 20
~has> 0 -2 1 3 3 6 5 10 6 5 7 -3 9 4 11 -2 14 -5 15 4 16 -4 17 -4 18 -9
~hat> 5 -3 6 7 12 3 13 2 14 3 15 -2
~haus 1 4 6 -3 8 8 10 -2 11 -2 14 4 16 -2 17 -2 18 5
~have 14 -2 15 -2 18 12
~hbar 0 4 3 -4 16 2 17 13 18 -6
~hbec 9 2
~hbou 1 -7 5 -2 6 -3 7 -4 12 4 15 -7 16 4 17 10 18 10
~head 7 -7 9 9 17 2
~hear 4 -3 5 10 12 -7 18 4
~heat 2 -2 9 -2 11 18 13 3 14 -2 18 -5
~heck 7 -2 9 2 15 2
~hed> 5 -2 8 2 10 -2 11 -2 12 8 14 -3 15 21 16 -4 18 -11
~heis 13 3
~heiz 0 -3 9 -2 11 20 14 -2 18 -5
~hell 5 -2 8 2 9 -2 11 -2 14 -2 15 -2 16 -2 18 13
~help 1 -2 18 6
~hen> 3 -2 7 3 9 6 10 3 11 -2 13 -3 14 2 16 -3 17 -3 18 3
~hene 0 2 2 11 9 -3 13 -7 15 9 17 -2 18 -2
~her> 1 -2 3 -2 4 6 5 8 6 -4 7 -2 8 -2 9 -2 10 -2 13 4 14 -6 15 8 16 -3
~herd 1 -3 2 9 11 -2 13 4 18 -2
~here 1 2 5 2 10 -3 11 -6 12 -2 15 -2 16 6 17 -2 18 7
~herm 11 20 14 -3 18 -5
~herr 1 2
~heru 1 -3 2 2 7 14 10 4 14 -3 18 -4
~heut 6 5 14 -2 15 -2 18 10
~hgeb 6 5 10 4 14 -2 18 -2
~hick 1 2 9 2
~high 6 5 9 -2 11 3 14 -4 18 2
~hild 3 2 11 -2 15 5 16 -2 17 -2 18 4
~hilf 3 3 5 3 17 -2
~hind 0 7 5 6 9 -2 13 -3 14 2 16 4 18 -7
~hine 2 8 9 -3 13 10 14 -2 16 -2 17 -2 18 -3
~hing 0 3 1 3 2 -4 4 -3 5 -2 6 -2 7 2 8 9 9 -5 10 -2 12 -2 13 -3 14 -5 15 -3 17 5 18 10
~hink 4 11 9 -4 18 -2
~hint 12 7 14 -4
~his> 3 3 5 5 9 8 11 -3 12 -2 17 -2 18 -4
~hiss 0 10 13 -4
~hit> 0 13 6 6 9 -3 14 -3 18 -5
~hlaf 17 7 18 -3
~hlag 2 3 3 -5 6 -2 8 3 17 11 18 -3
~hlec 0 2
~hlen 6 -2 15 6
~hler 10 3 13 3 18 2
~hlie 8 4 13 2 14 3 15 -2 17 -2 18 4
~hlos 8 6 14 -3 15 7 18 -2
~hlsc 13 11 18 -2
~hlt> 1 -9 13 4 14 7 15 2 18 6
~hlus 2 2 7 -7 8 13 9 -2 10 -2 14 -3 15 9 16 -2
~hmas 13 6 17 -2
~hmel 15 11 18 -3
~hne> 8 17 13 2 14 -2 15 -2 18 -5
~hnel 12 2 18 7
~hnun 1 3 5 3 7 -2 8 7 9 -2 11 10 14 -6 15 -3 16 -2 18 -3
~hob> 13 2
~hoch 7 14 9 -7
~hock 18 5
~hof> 6 4 10 2 14 -2 15 3 16 3 17 2 18 -5
~hole 7 -4 9 4 11 -2 14 22 16 -2 18 -11
~home 14 -2 18 11
~hon> 7 3 9 -2 14 -2 18 11
~hort 2 9 7 2 17 -2 18 -2
~hose 9 8 18 -2
~hoss 0 7 12 3 18 -4
~hot> 1 2 7 -2 9 3 10 -2 11 11 13 2 14 -2 18 -4
~houg 3 -3 18 3
~hour 5 7 12 -4 17 2 18 -2
~hous 7 -3 14 -2 18 9
~hout 10 2 16 -2 17 10 18 -3
~howe 7 -12 9 18
~hows 11 3 12 6 13 4 15 -2 18 -3
~hran 13 10 14 6 18 -3
~hrea 3 7
~hree 9 2 11 -3 18 3
~hroo 3 10 6 -2 10 4 14 3 18 -5
~hrou 7 8 9 -4
~hrra 10 -2 14 6 15 6 18 -3
~hrst 2 3 12 11 16 -2 18 -3
~hrt> 12 2 17 2
~hte> 10 -3 14 -2 18 14
~hter 3 4 6 -4 18 8
~htig 12 2
~htin 3 13 9 -2 10 -2 14 -2 16 -2 17 10 18 -5
~hts> 3 -2 9 -2 10 4 11 -2 14 -5 15 -2 16 -2 17 25 18 -8
~hund 9 -2 10 -2 11 -2 12 -3 14 -5 15 -2 16 25 17 3 18 -5
~husb 3 -11 4 2 18 12
~hut> 5 5 8 -2 14 3 17 9 18 -7
~hwar 1 4 2 -2 9 -2 10 -2 11 -2 14 22 15 -2 17 -2 18 -8
~hwas 13 8
~hweg 6 2 16 -2
~hwer 4 2 14 7 18 -3
~hwin 0 7 11 -2
~iato 0 -2 7 3 9 -2 11 17 14 -2 16 -4 18 -4
~ible 18 9
~ibt> 7 -6 9 -2 14 -3 15 -2 16 2 18 19
~ice> 2 -4 3 -2 5 -7 14 -3 16 -2 18 24
~iced 13 10 18 -3
~ich> 2 2 3 3 5 3 6 3 7 -2 10 -4 12 -2 13 -3 14 -5 15 5 16 -4 18 4
~iche 1 -2 2 2 9 -2 10 3 14 14 15 -2 16 -2 17 2 18 -5
~icht 6 -2 7 -2 9 2 11 7 12 2 13 4 14 -3 15 -2 18 -3
~ick> 6 5 14 -2
~icke 9 2 10 -2 12 7 18 -2
~iday 18 2
~ide> 3 12 5 3 6 2 14 -4 18 -4
~idge 9 -3 11 -2 13 7
~idor 1 3 14 -2 16 3 17 7 18 -3
~ids> 7 -4 17 8
~iech 0 4 1 -2 2 2 9 2 18 -2
~iede 11 2 14 -3 18 8
~iefg 7 14 9 -3 18 -6
~iefk 14 2 15 6 18 -2
~iege 5 -7 6 5 12 11 14 -2 18 -3
~iegt 10 4 16 8 18 -4
~ieht 1 14 13 2 18 -6
~iele 18 2
~iema 5 -2 12 2 18 10
~iept 13 4
~ier> 4 -4 5 11 12 -2 14 -5 18 12
~iert 1 2 6 -2 9 2 16 8 18 -5
~iese 6 -15 11 -2 14 12 16 21 18 -6
~iess 8 4 13 2 14 2 15 -2 17 -2 18 4
~ife> 1 -2 4 12 17 -3
~iff> 15 2
~ift> 5 2 9 -3 10 -4 12 21 14 -3 15 -2 16 3 17 -3
~igar 16 5
~igen 12 -2 14 -2 16 3 18 13
~igh> 6 5 9 -2 11 3 14 -4 18 2
~ighb 1 -7 5 -2 6 -3 7 -4 12 4 15 -7 16 4 17 10 18 10
~ight 1 -3 2 -5 3 8 4 -2 5 -3 6 -2 7 -2 10 5 11 7 12 2 15 -7 16 -5 17 19 18 -12
~igt> 1 4 2 -2 9 -2 11 6 13 3 14 -3 15 -2 16 -2 18 5
~ike> 9 -3 10 -2 11 -2 14 -4 15 20 16 -3 17 -2 18 3
~ild> 3 2 14 -2 15 6 17 -2 18 3
~ildi 1 -3 7 -3 8 2 9 3 18 4
~ildr 9 2 18 2
~ile> 6 -9 14 18 18 -4
~iler 0 3 7 2 9 -3 11 15 15 -2 18 -5
~ilet 9 11 18 -2
~ilfe 3 3 5 3 17 -2
~ilin 2 2 7 8 9 -4 14 4 18 -3
~ill> 3 14 6 -2 7 -2 9 2 10 -3 11 -2 14 -5 15 -3 16 -2 17 -2 18 10
~illi 17 5 18 -2
~ills 7 5 9 -5
~ime> 9 3
~imer 18 3
~imes 18 4
~imme 8 -4 9 -3 10 11 12 -2 13 -2 15 -3 16 -2 17 -2 18 12
~immt 1 -4 13 5 18 4
~ince 7 -2 9 8 18 -2
~ind> 0 5 5 4 6 2 9 -2 10 -2 11 -2 13 -3 15 -2 16 3 17 -2
~inde 0 5 6 -2 12 3 14 -2 18 7
~indo 1 11 14 3 15 -2 18 -2
~ine> 1 -3 2 16 3 6 5 -2 6 -7 8 2 9 -3 10 -6 11 -2 13 7 14 4 15 -3 16 -3 18 -4
~inen 3 -2 4 4 5 -2 6 -4 7 -5 9 -2 10 -2 12 2 13 2 16 -3 17 -2 18 17
~iner 1 2 5 4 10 2 15 -2 18 -4
~infa 4 3
~ing> 1 2 2 -3 3 2 6 2 9 -2 10 -2 11 4 13 -2 14 -4 15 3 17 3
~inga 3 3 6 2 14 -3 15 -2 17 -2 18 7
~inge 1 -2 2 4 8 16 10 -3 11 7 12 -3 14 -7 17 -2 18 -3
~inig 1 -4 6 -2 12 -2 16 3 18 5
~ink> 4 9 7 2 9 -4 18 -2
~inks 14 -2 16 7 18 -2
~inkt 9 -2 10 4 12 -2 15 4 16 6 18 -3
~ins> 1 3 7 -2 8 12 9 -5 11 -5 14 3 15 -2 16 11 18 -7
~inst 1 -3 4 -2 6 4 7 -2 15 3 18 4
~insu 1 -3 18 8
~int> 14 5
~inte 2 -3 10 4 12 5 14 -3 15 4 16 -2 18 -2
~into 1 -5 3 11 14 -2 16 5 18 -4
~inut 5 3 7 4 9 -3 15 2
~ion> 7 -3 10 10 12 2 18 -5
~ipe> 0 10 7 3 14 -2 18 -3
~ippi 7 3 9 5 18 -2
~ippt 1 2 14 6 18 -2
~ips> 7 -2 9 8 10 9 13 -4 18 -3
~ird> 0 2 7 10 10 -3 11 -2 13 3 14 -3 15 -2 16 -3 17 3
~ire> 1 10 6 -2 7 -2 9 -3 10 -2 11 -2 13 -4 14 5 15 12 16 -2 17 -2
~ired 12 4 18 -2
~ires 2 2
~irne 10 10 18 -2
~irro 5 -5 12 3 16 -4 18 9
~irs> 1 5 2 -2 3 8 4 -4 6 4 7 4 9 -3 11 -2 14 -4 15 -2 16 -4 17 2 18 4
~irty 11 -2 13 3 14 8 16 -3 18 -3
~irwe 1 -9 16 10
~isch 5 4 6 -2 9 13 10 -2 11 -2 14 4 15 -3 17 -2 18 -6
~ise> 12 6
~ish> 6 -2 16 7
~ishw 13 8
~iss> 10 -2 13 2 14 7 18 -2
~isse 6 16 8 5 9 -2 10 -2 14 -5 15 -3 18 -5
~issi 0 10 13 -4
~ist> 6 -4 8 -2 9 -3 10 9 11 2 13 -2 14 9 15 2 16 -2 17 -2 18 -4
~iste 1 4 2 -7 6 3 7 2 9 -3 14 -2 15 7 18 -2
~itch 3 -3 10 14 11 -2 13 -2 14 -2 15 -2 16 -2 17 -4 18 9
~ite> 18 6
~iten 14 -3 18 12
~iter 4 2 9 2 18 -2
~ith> 5 -2 7 6 9 -3 12 3 17 6
~itho 10 3
~its> 5 -3 6 -2 7 5 8 14 9 -2 11 5 14 -4 16 -2 18 -5
~itt> 0 7 3 11 14 -2 18 -6
~itte 0 3 2 -2 5 -2 6 -2 7 -2 11 6 12 -3 13 -2 14 4 15 2 17 -2 18 3
~ittl 12 3 13 2
~itun 0 5 18 -2
~ity> 10 9 18 -3
~itzt 2 3 7 -6 9 7
~ive> 0 -2 2 -2 5 -2 9 -3 10 -3 11 -2 13 2 14 16 15 -4 16 -3 17 -2 18 8
~ivin 7 2
~izko 11 5
~izun 0 -3 11 16 18 -3
~izzy 0 5 11 -2
~jahr 1 -8 6 -2 14 10 18 4
~jede 8 17 14 -2 15 -2 18 -5
~jema 7 -2 12 2 16 -3 18 11
~jetz 2 2 6 -3 14 3
~just 6 13 14 -3 18 -5
~kabe 2 3 10 11 18 -4
~kalt 11 18 18 -8
~kann 8 7 14 -6 16 -2 17 6 18 7
~kapu 9 -2 11 -2 12 2 15 -2 18 12
~kast 2 3 9 6 10 -2 14 -3 15 3 16 -2 18 6
~kdos 2 2 10 7 18 -2
~ked> 2 -3 5 6 9 2 10 -2 11 -2 14 -4 15 14 16 -2 18 -3
~keep 5 -5 9 -4 10 -11 11 15 13 -2 14 -5 15 14 16 -2 17 -3 18 4
~kein 7 -2 9 10 10 -2 11 7 13 4 14 -4 15 -2 16 -2 17 3 18 -3
~kell 0 2 1 -2 9 -2 10 7 11 -2 14 -3 16 2 17 -2 18 2
~kelt 9 15 10 -2 14 4 15 -2 17 -2 18 -5
~ken> 1 -2 2 5 4 4 5 3 7 4 8 -5 9 -3 12 -4 13 -2 14 4 15 -5 16 3 17 -2 18 3
~ker> 0 7 6 -8 9 -2 12 2 14 9 17 -3 18 2
~kert 0 -3 5 -6 11 7 12 7
~kes> 0 6 5 -2 6 -2 9 2 10 -5 11 -2 12 12 14 7 15 -2 16 -2 17 6 18 -12
~ket> 7 2 9 -2 10 6 11 2 18 -2
~kets 7 -2 10 5
~kett 10 10 13 -5 14 6 18 -2
~key> 14 -3 15 5 17 -2 18 8
~kick 3 10 18 -3
~kids 7 -4 17 8
~kill 3 9 17 2 18 -4
~kind 6 -2 12 3 14 -2 18 8
~king 1 -2 3 10 5 -4 6 3 7 -2 10 2 11 2 12 2 15 -2 16 4 17 -3 18 -6
~kipp 1 2 14 6 18 -2
~kitc 3 -3 7 2 11 -2 17 -2 18 15
~klem 14 15 18 -4
~klin 1 3 2 -2 9 -2 10 -2 11 -2 14 6 15 12 17 -2 18 -4
~knal 17 2
~kner 1 2 13 5 18 -2
~knif 17 -2 18 5
~knis 1 4 2 -8 15 8
~knob 11 5 13 4 14 -2 18 -2
~komm 2 4 6 5 7 7 8 7 10 -3 11 -3 12 4 13 -2 14 -7 15 -7 16 -3 17 -2 18 2
~kon> 7 -2 9 -2 14 7 18 5
~kopf 0 2 7 -8 9 10
~korp 11 5
~kuch 1 2 7 2
~kuhl 13 11 18 -2
~kumm 0 7 11 -2 18 3
~lack 1 19 4 -6 5 -6 9 -2 10 16 11 -2 12 4 14 -3 15 -2 16 -2 17 -3 18 -7
~lag> 2 5 9 -2
~lage 2 -6 6 3 8 3 14 -3 15 11 16 -2
~lagt 3 -6 17 13 18 -3
~lame 1 3 18 -2
~lamm 5 2 13 4 18 -2
~lamp 1 -3 2 7 7 -2 10 13 12 -7 18 -2
~land 10 2 11 -2 14 5 15 -2 16 -3 18 6
~lang 12 3 17 9 18 -2
~laps 6 2 14 7 18 -3
~lar> 6 4 7 -4 8 -2 9 -2 11 -5 14 -2 15 2 16 3 17 -2 18 17
~larm 1 3 5 2 9 -2 10 -4 11 -2 14 -3 15 8 16 -2 17 14 18 -7
~lass 8 3 11 6 12 2 14 -2 16 -2 18 -2
~last 2 -3 4 -2 5 -4 6 3 7 -5 10 -2 12 2 17 -2 18 17
~lat> 1 -2 3 9 7 3 9 -2 10 5 11 3 14 -3 15 -2 17 -2 18 -4
~late 6 2 9 -3 12 3 14 -5 17 9
~latt 6 10 14 -2 16 -2 18 -2
~latz 9 -3 10 -2 16 -2 18 12
~laub 4 2 9 -2 14 -2 16 2 18 11
~lauf 14 -2 15 8 18 -5
~laun 13 7
~lcon 4 -2 5 8 6 -2 9 -2 11 -2 14 -3 15 -2 16 7 18 6
~lder 0 10 7 -2 9 -3 11 -2 14 -2 15 8 16 -2 17 4 18 -5
~ldin 1 -3 6 11 7 -3 8 2 9 2 14 -3 18 2
~ldre 9 2 18 2
~leak 9 16 10 -2 13 2 15 -2 16 -2 18 -6
~lean 4 2 6 3 14 -2
~leas 2 -2 4 -5 7 -3 8 -2 9 2 11 -2 12 -2 18 18
~leav 1 3 15 -2 16 4
~lech 0 2
~leck 14 3
~lect 0 -2 10 6 14 -2 18 6
~led> 5 -3 12 -9 16 20 18 -3
~leed 11 9 18 -4
~leer 5 -2 12 5
~left 1 -2 3 -3 16 7 17 -2 18 5
~leib 10 2 16 3
~leit 0 6 4 2 18 -2
~lemm 13 2 14 15 18 -4
~len> 5 2 6 -4 8 -2 11 2 14 9 15 4 16 -2 17 2 18 -4
~ler> 0 2 1 -3 5 5 9 -3 10 7 11 5 14 -4 15 -2 17 -2
~les> 2 -2 8 -8 15 3 16 11 17 -2 18 4
~let> 9 8
~lett 4 2 7 2 9 2 14 2 18 -3
~letz 1 -7 14 6 18 13
~leva 5 2 10 -2 12 11 18 -3
~leve 7 3 9 -2 14 11 15 -3 18 -3
~lfe> 3 3 5 3 17 -2
~lich 10 5 12 2 17 3 18 -4
~lick 10 -2 12 5
~lieg 5 -2 10 3 12 2 16 9 18 -5
~lier 4 -4 18 14
~lies 6 -12 8 3 13 2 14 15 15 -2 17 -2 18 3
~lift 5 2 9 -2 10 -4 11 -2 12 22 14 -4 15 -2 16 4 17 -3
~lig> 0 5 18 2
~ligh 5 -2 9 -2 10 -3 11 15 12 6 13 3 14 9 15 -3 16 -4 17 -2 18 -9
~like 0 2 9 -2 14 -2 15 -2 16 -2 18 14
~line 2 32 9 -2 10 -10 11 -2 14 2 15 -2 16 -2 17 -2 18 -6
~ling 0 -2 1 7 4 5 6 3 7 5 9 -4 10 -2 11 -2 14 -3 15 5 16 -2 18 -5
~link 9 -3 10 4 14 9 15 5 16 -2 18 -4
~lit> 6 8 7 -10 9 9
~litt 12 3 13 2
~live 12 2
~livi 7 2
~lkas 9 10 18 -3
~lkon 7 -2 9 -2 14 9 18 4
~llap 6 2 14 7 18 -3
~llar 7 -3 8 -2 9 -2 11 -5 14 -2 15 2 16 3 18 18
~lle> 7 -7 9 8 14 6
~lled 5 -3 12 -9 16 20 18 -3
~llen 5 3 6 -4 8 -2 11 3 14 11 15 -2 18 -4
~ller 1 -2 9 -2 10 7 11 -2 14 -3 16 2 18 5
~llin 1 11 4 10 9 -2 11 -2 14 -9 15 -2 16 -2 17 2 18 -2
~llo> 5 -2 8 2 9 -2 14 -2 15 -2 16 -2 18 12
~llow 0 15 7 -2 9 -2 18 -2
~llra 1 3 16 2
~lls> 6 -3 7 3 9 -3 11 3 13 2 16 8 18 -4
~llt> 9 6 10 -2 14 -3 17 3 18 4
~llwa 1 2 7 2 16 2
~lmas 13 4
~lmt> 1 4 2 2 13 -2 16 -2
~lock 4 -4 5 4 6 -7 8 3 10 -2 11 -3 12 -2 14 2 15 28 16 -2 17 -2 18 -7
~lood 1 -3 7 -3 10 5 18 6
~look 2 -4 10 4 14 -2 15 -2 16 -2 17 -2 18 11
~loor 2 -2 5 3 12 4 14 2 17 2 18 -3
~loos 9 3 11 3 18 -2
~lose 8 -4 13 2 14 2 17 3
~loss 8 5 14 -3 15 7 18 -2
~lost 6 -5 10 2 14 4 15 4 18 2
~loud 1 12 8 -4 13 4 14 -9 15 -2 17 11 18 -3
~low> 0 12 2 -2 7 -3 11 -2 12 5 14 -2 18 -3
~lowi 0 13 7 -3 9 -3 16 4 18 -2
~lpla 18 2
~lrau 1 3 16 2
~lsch 13 10 14 -2 15 6 18 -4
~lte> 1 2 2 2
~lted 5 20 6 2 14 -5 17 -2 18 -7
~lter 10 11 18 -4
~luck 0 -3 11 7
~lue> 3 -13 18 14
~luft 0 -3 1 2 11 5
~lug> 9 4
~lur> 2 2 15 4 18 3
~luss 7 -7 8 12 9 4 10 -2 11 -2 14 -3 15 8 16 -3 17 -2
~lve> 7 4
~lway 1 2 7 2 16 2
~lyin 4 2
~mach 2 9 9 -3 12 -2 13 5 17 -2 18 -2
~main 7 5 8 3 9 2 11 -2
~make 0 8 9 -2 12 5 13 -4 15 9 17 -5 18 -3
~mal> 10 3 11 2 14 -2 15 5 18 -2
~mall 9 2 11 -5 14 8
~man> 1 10 3 3 5 7 7 10 12 -6 16 -4 17 -2 18 -13
~mand 5 -2 9 -2 10 -2 12 3 14 -2 15 -2 16 -4 18 17
~mann 18 2
~mark 0 2 11 -4 14 6
~masc 13 9 17 -2
~mber 5 -2 9 -3 18 10
~mebo 2 -2 11 2 12 -9 14 -2 16 14 17 -2 18 4
~med> 3 2 5 3 18 -2
~mehr 6 4 7 14 10 -2 14 -2 16 -3 18 -2
~mein 3 4 8 4 9 -2 11 -2 12 2 14 -6 16 -2 17 3
~meld 15 10 18 -3
~mell 0 2 11 2 13 2 16 5 18 -4
~melt 13 3
~men> 2 7 3 9 6 8 7 -2 10 -2 14 -4 15 -6 16 -3 17 -2
~ment 2 -4 5 -2 7 6 11 -3 12 4 14 -2 18 3
~meon 3 8 5 -4 9 -2 10 -2 11 -2 12 2 14 -3 15 13 17 -3
~mer> 9 -3 10 19 12 -2 13 -2 14 -7 15 -7 16 -2 17 -2 18 12
~mern 0 7 11 -2 18 3
~mes> 7 -2 9 2 11 11 16 2 18 -3
~mete 2 -3 7 4 9 6
~meth 0 7 2 -14 9 -3 10 -2 11 -2 13 -4 14 -3 15 -3 16 2 17 8 18 22
~mgek 1 2 14 6 18 -2
~mich 3 9 5 5 9 -2 10 -2 11 -2 14 -7 15 18 16 -2 17 -2 18 -9
~min> 3 -2 5 2 12 -2 16 -2 18 11
~ming 1 3 2 2 5 4 7 4 9 -2 12 -2 14 2 15 -2 16 -2 18 -2
~minu 5 3 7 4 9 -3 15 2
~mir> 0 5 2 8 5 5 6 -3 13 -4 14 -2 18 -2
~mirr 5 -5 12 3 16 -4 18 9
~misc 6 -2 9 19 14 -4 15 -2 18 -4
~mit> 3 2 14 5
~mme> 1 -4 5 4 10 -2 13 3 15 -2 18 10
~mmen 1 3 2 7 4 2 6 10 7 -2 9 -2 10 -2 14 -6 15 -7 16 -2 18 8
~mmer 0 3 5 -2 8 -4 9 -2 10 9 12 -2 13 -2 14 -3 15 -3 16 -2 17 3 18 7
~mmt> 5 -2 6 -2 7 8 8 7 10 -3 11 -2 12 4 13 3 14 4 15 -2 16 -3 17 -2 18 -5
~moke 13 -2 14 -2 15 14 16 7 17 -2 18 -5
~mono 0 2
~mont 3 -2 5 -5 12 10
~more 5 -2 8 2
~morg 6 5 14 -2 16 -4 18 11
~morn 7 -3 9 9 11 2 17 3 18 -4
~most 11 12 14 -2 18 -3
~moth 11 4 12 3 18 -4
~moul 14 10 18 -4
~move 5 4 12 2
~mpe> 1 -2 2 3 10 9 12 -7
~mpin 17 10 18 -3
~mpty 5 -2 9 6 12 2 18 -2
~mull 1 3 16 4 18 -2
~musi 14 -2 17 16 18 -5
~muss 5 -2 6 3 9 7 10 -2 11 2 12 3 14 17 15 -3 16 -2 17 -2 18 -13
~must 7 3 9 -2 13 5
~nach 0 2 3 -3 7 -2 10 -2 15 -2 17 20 18 -9
~nage 3 -7 17 14 18 -4
~nall 17 2
~nan> 17 6
~nass 14 6
~nce> 2 -2 4 -3 6 8 8 -5 9 3 10 -2 14 8 15 -3 16 3 17 -3 18 4
~nch> 14 5 18 6
~nday 12 2 14 -2 18 10
~ndel 0 7 11 -2
~nden 17 10 18 -2
~nder 6 8 7 3 9 -4 10 -2 11 -2 14 4 15 -2
~ndet 1 -3 9 -2 10 -2 11 25 13 3 14 -3 15 -2 16 -2 18 -7
~ndic 9 4
~ndig 4 -2 14 -2 18 14
~ndin 1 3 10 2 12 5 14 -2 15 -3 16 -3 17 -4 18 8
~ndle 1 2 2 -2 5 6
~ndli 12 3 17 4 18 -4
~ndow 1 11 14 3 15 -2 18 -2
~ndry 13 7
~nds> 3 -2 17 3
~near 4 -5 6 7 14 -2 18 4
~nebe 17 6
~ned> 6 2 9 -3 10 -6 14 7 17 -2 18 9
~need 2 -3 6 -2 8 -2 9 4 14 15 15 3 16 4 17 -2 18 -8
~neig 1 -7 5 -2 6 -3 7 -4 12 4 15 -7 16 4 17 10 18 9
~nell 12 2 18 7
~nen> 0 3 1 -2 3 -2 4 3 5 -2 6 -3 7 -5 9 -2 10 -2 11 -2 12 3 16 -3 17 -2 18 17
~ner> 1 2 2 -2 5 2 11 14 14 -3 16 -2 17 -2 18 -5
~net> 2 -4 6 3 10 5
~neue 9 -3 10 -2 11 -2 14 -4 15 4 16 -2 17 -2 18 21
~neve 0 2 2 10 7 -2 9 -3 13 -6 14 3 15 11 17 -2 18 -5
~new> 6 -2 11 -3 14 16 15 8 16 -3 17 -2 18 -7
~next 1 12 14 -8 15 -3 16 4
~ngan 3 3 6 2 14 -3 15 -2 17 -2 18 7
~nge> 1 3 2 -2 10 3 14 -2 15 2 18 3
~ngeb 14 -3 18 10
~ngel 2 7 6 2 14 -2 15 5 18 -3
~ngen 5 4 6 -2 7 -6 9 6 10 -2 11 9 12 2 14 -3 15 -2 16 -2
~nger 3 3 15 8 18 -2
~nges 1 -2 8 22 14 -6 15 -2 16 -2 18 -3
~ngin 2 3 5 2 18 -2
~ngs> 2 -4 10 5 17 12 18 -6
~ngsk 2 3
~ngst 8 5
~ngt> 5 -2 6 6 11 2 12 6 14 -3 18 -3
~nhau 1 8 6 -3 16 2 18 5
~nich 2 -2 6 -2 11 8 12 3 13 5 14 -3 15 -2 18 -2
~niem 5 -2 12 2 18 10
~nife 17 -2 18 5
~nige 6 -2 12 -2 16 3
~nigh 1 -3 2 -6 3 -2 5 -2 7 -2 9 5 10 11 11 -3 12 -2 13 -2 14 -7 15 -8 16 -3 17 33 18 -6
~ning 3 2 7 -2 9 6 14 -2 16 -2 17 5 18 -3
~nist 1 4 2 -8 6 3 15 8
~nke> 9 -3 10 -2 14 5 15 -2 16 -2 17 -2 18 14
~nken 2 12 12 -2 15 -7
~nks> 1 -2 14 -2 15 -2 16 5 18 7
~nkt> 6 10 7 -2 9 -2 10 3 12 -2 14 -5 15 3 16 5 18 -4
~nly> 5 -4 7 -5 9 -4 10 2 11 12 12 4 18 -2
~nne> 7 -3 14 -2 16 13 18 -3
~nnen 5 2
~nnin 9 -2 17 7
~nnt> 1 6 10 5 11 2 18 -3
~nob> 11 5 13 4 14 -2 18 -2
~nobo 18 7
~noch 6 2 9 -2 10 -3 14 3 15 -2 18 10
~nois 12 6
~not> 0 -2 12 5 14 -2 18 8
~noti 5 -4 12 -8 18 14
~noug 8 11 18 -3
~now> 3 10 7 -4 9 2 18 4
~noxi 0 2
~nres 4 2 13 4 14 -3 18 7
~nsch 7 -7 14 -3 15 6 18 10
~nsiv 4 2 13 4 14 -3 18 7
~nsta 4 -2 7 2 15 3 17 5 18 -3
~nste 14 7 15 -2 18 3
~nsur 1 -3 18 8
~nswe 5 3 12 -3
~ntag 3 -7 12 3 17 15 18 -3
~nten 6 -2 8 14 15 -3 17 3 18 -4
~nter 2 -2 6 4 7 11 9 -2 10 2 12 3 14 -6 15 2 16 -2 18 -5
~nth> 5 -5 12 6
~ntil 6 -2 9 -2 14 -2 17 3 18 10
~nto> 1 -5 3 10 14 -3 16 5
~ntra 2 -2 6 12 8 -7 9 -2 11 -2 14 7 15 -3 16 4 17 -2 18 4
~nung 1 2 4 -2 5 3 7 -2 8 7 9 -2 11 10 14 -6 15 -3 16 -2 18 -2
~nur> 9 -2 10 -2 14 13 17 4 18 -7
~nute 5 3 7 4 9 -3 15 2
~nze> 0 -3 11 3 17 2
~nzen 9 3 13 5 18 -2
~oake 7 2
~oard 5 -4 12 -7 14 7 18 10
~oben 6 2
~obod 18 7
~och> 7 11 9 -8 10 -3 11 -2 14 2 15 -2 18 9
~oche 6 2 9 10 11 -2 12 2 14 -6 18 2
~ocht 3 4 14 -2 17 -2 18 11
~ock> 2 2 4 -4 5 -2 8 2 9 3 10 -2 11 -2 12 2 14 -4 15 19 16 -2 17 -3 18 -5
~ocke 1 -2 2 -3 5 5 6 -4 7 -2 10 7 11 -2 14 5 15 11 16 -2 18 -7
~ockn 1 2 13 5 18 -2
~ode> 11 7 15 2 18 -4
~oden 1 2
~ody> 2 -2 11 2 12 -9 14 -2 16 11 17 -2 18 8
~oes> 5 -2 6 -2 9 -3 10 -3 12 3 14 -4 16 -5 17 11 18 12
~oesn 5 -2 9 2 11 -3 12 9 13 9 14 -2 15 4 16 -2 18 -6
~off> 7 8 8 15 9 -5 12 -2 14 -4 15 -2 16 -3 17 5 18 -5
~offe 0 5 1 -4 5 -2 6 2 12 -15 16 17 18 -2
~offn 15 4 18 6
~ohl> 0 7 18 -2
~ohne 8 16 9 -2 12 2 14 -2 15 -2
~ohnu 1 3 5 3 7 -2 8 7 11 12 14 -6 15 -2 16 -2 18 -8
~ohr> 7 3 9 3
~ohre 9 5 10 6 18 -2
~oht> 3 12 14 -2 18 -3
~oile 0 2 7 2 9 5 11 11 14 -2 15 -2 16 -2 18 -6
~oing 1 2 4 3 10 -13 11 24 14 -2 15 -2 18 -3
~oise 12 6
~oke> 9 -2 13 -2 14 -2 15 11 16 6 17 -2 18 -4
~oken 1 -2 4 4 5 4 6 -2 7 3 8 -7 9 -4 12 -3 13 -2 14 7 15 -3 16 5 17 -2 18 5
~oker 0 9 13 2 17 -4
~okin 12 -2 16 11 18 -2
~old> 5 11 7 -2 9 3 11 5 12 -5 14 -2 16 6 18 -8
~ole> 7 -4 9 4 11 -2 14 22 16 -2 18 -11
~oll> 10 3 14 -2 16 9 18 -3
~olla 6 2 14 7 18 -3
~olle 7 -2 16 -2 18 7
~olt> 5 10 8 2 12 -2 14 -4 18 -2
~ome> 5 -2 8 2 9 -3 10 -2 11 -2 12 5 14 -4 15 -2 16 -2 17 -2 18 14
~omeb 2 -2 11 2 12 -9 14 -2 16 14 17 -2 18 4
~omeo 3 8 5 -4 9 -2 10 -2 11 -2 12 2 14 -3 15 13 17 -3
~omes 1 -4 7 -2 9 2 11 6 16 4 18 -2
~omet 0 7 2 -14 9 -2 10 -2 11 -2 13 -4 14 -3 15 -3 16 2 17 8 18 22
~omin 1 3 2 2 7 3 9 -2 14 2 15 -2
~omme 2 7 5 2 6 10 7 -2 9 -2 10 -3 14 -5 15 -7 16 -2 17 -2 18 8
~ommt 5 -2 6 -2 7 11 8 10 9 2 10 -2 11 -2 12 6 14 -5 15 -3 16 -3 17 -2 18 -5
~one> 1 4 2 -4 3 12 5 -4 6 4 8 4 9 -3 10 -3 11 -3 14 -5 15 13 16 -3 17 -4 18 -4
~ong> 9 -2 11 -2 12 5 14 -2 16 7 17 -2 18 2
~only 5 -4 7 -5 9 -4 10 2 11 12 12 4 18 -2
~onne 7 -5 16 14
~onnt 3 -5 17 17 18 -6
~onox 0 2
~onsi 4 2 13 4 14 -3 18 7
~ont> 8 -3 10 -2 13 3 14 12 17 6 18 -8
~onta 3 -2 12 3 18 2
~onth 5 -5 12 5
~ony> 1 -2 4 -2 5 8 6 -2 9 -2 11 -2 14 -3 15 -2 16 8 18 6
~ood> 1 -2 7 -6 11 -2 13 4 17 -3 18 14
~oof> 6 -4 11 -3 14 9 16 3 18 7
~ook> 10 -2 11 -2 14 -2 15 -2 16 -2 17 -2 18 18
~ooke 0 9 13 2 17 -4
~oom> 3 4 6 -2 8 -2 14 2 17 -2
~oor> 1 3 2 -2 5 5 8 4 9 -2 10 -2 11 -2 14 12 15 -6 18 -6
~oorb 2 10 14 4 18 -3
~oors 5 -2 7 -2 14 -5 15 18 17 5 18 -7
~oose 9 3 11 3 18 -2
~open 5 -3 8 2 9 -2 14 7 16 -4 17 -2
~oper 5 -5 8 -3 12 7 14 3
~opf> 6 -3 7 -8 9 10 14 3
~opfe 9 7
~opft 9 5 11 3
~ople 12 3 16 3 18 -2
~oppe 4 -2 6 -4 10 5 13 2 14 -2 18 5
~ops> 7 -4 11 4 12 3 13 4 18 -2
~orbe 2 11 18 -2
~orde 6 -2 12 5
~ore> 1 10 5 -8 7 2 16 -4 18 7
~orge 6 5 14 -2 16 -4 18 11
~ork> 5 -6 7 -2 9 5 18 10
~orki 10 6 12 3 13 2 14 -2 18 -3
~orni 6 3 7 -3 9 9 11 2 14 -2 17 2 18 -4
~orpe 11 5
~orri 1 3 14 -2 16 3 17 7 18 -3
~ors> 5 -2 7 -2 10 -2 11 4 14 -5 15 18 16 -2 17 4 18 -8
~ort> 2 9 11 -3 17 -2 18 -2
~ose> 8 -3 9 5 10 2 18 -3
~oss> 0 4 2 6 5 -2 6 -2 8 3 9 -3 11 -2 14 12 15 4 16 -3 17 -2 18 -11
~osse 5 2 6 2
~ost> 5 4 6 -5 10 2 14 3 15 4
~othe 11 3 12 3 17 3 18 -5
~otic 5 -4 12 -8 18 14
~ots> 14 -3 16 -2 18 12
~oud> 13 6 14 -2 17 8 18 -3
~oudl 8 -5 17 7
~ough 3 -2 7 6 8 8 9 -2
~ould 4 -3 5 -3 7 -2 9 -3 10 -4 11 -2 12 -6 14 12 16 -3 17 -2 18 22
~ound 1 2 5 4 12 -3 15 6 18 -2
~our> 1 -3 5 2 6 -3 10 2 11 -2 14 5 15 -6 18 10
~ours 1 -6 4 -2 6 -4 7 -5 16 7 17 12
~ourt 3 7 16 -2 17 7 18 -7
~ouse 7 -3 14 -2 18 9
~out> 0 4 1 5 5 2 6 -2 7 -2 10 -3 11 6 12 2 14 -8 15 12 16 -3 18 -7
~outs 3 15 18 -5
~ove> 5 -2 7 2 11 -3 12 3 13 5 14 -3 17 5 18 -2
~oven 0 -2 1 4 10 -3 11 -2 13 14 14 -2 18 -3
~over 2 -2 5 -4 6 12 7 3 9 -5 10 2 11 -2 12 2 14 -3 16 2 17 -2 18 -4
~owel 7 2
~ower 2 23 6 -2 7 -10 9 12 11 -3 14 -5 15 -2 16 -3 17 -2
~owin 0 13 7 -3 9 -3 16 4 18 -2
~own> 1 -2 2 20 5 -4 6 3 10 -8 11 -2 12 7 14 6 15 -3 16 -3 17 -2 18 -7
~owns 1 2 7 3 8 2
~ows> 1 -2 11 5 12 5 13 4 15 -2 18 -3
~oxid 0 2
~pace 4 -7 18 17
~pain 14 8
~pane 6 5 14 -3
~park 1 -2 2 8 3 -2 5 -2 9 -4 10 18 11 -3 12 -2 13 -2 15 -3 16 -4 17 -5 18 6
~part 3 -3 5 -2 8 2 17 2 18 4
~path 2 12 10 -5 14 -2 16 5 18 -3
~pay> 7 -2 14 -2 15 -2 18 14
~pboa 14 3
~ped> 4 5 6 -3 7 -2 10 4 11 -2 14 -2 18 2
~pen> 5 -3 8 2 9 -3 14 9 16 -4 17 -2
~penh 1 8 6 -3 16 2 18 5
~pens 6 5
~peop 12 3 16 3 18 -2
~per> 5 -4 7 -2 11 4 12 4 14 3 18 -2
~perl 8 -3 14 4
~perr 9 -2 14 -2 15 21 16 2 18 -8
~pers 4 2
~pfen 6 3 9 6 18 -2
~pft> 9 5 11 3
~piel 17 5
~piep 13 4
~ping 6 4 7 3 9 3 14 -4 17 6 18 -4
~pipe 0 10 2 -2 7 2 9 6 14 -2 17 -3 18 -3
~plac 2 -4 9 8 14 4 18 -5
~plat 6 9 9 -3 10 -2 14 -4 16 -3 18 9
~play 12 6 13 4 17 2 18 -4
~ple> 12 2 16 2 17 2 18 -2
~plea 2 -2 4 -5 7 -3 8 -2 9 2 11 -2 12 -2 18 18
~plug 9 4
~pons 4 2 13 4 14 -3 18 7
~pour 9 2
~powe 2 29 9 -2 11 -2 14 -4 15 -2 16 -3 17 -2 18 -7
~pped 4 5 6 -3 7 -2 10 4 11 -2 13 2 14 -2 18 3
~ppen 1 9 9 -3 10 -3 11 -2 14 -3 15 -2 17 -2 18 12
~ppin 6 5 7 3 9 4 14 -4 18 -2
~ppt> 1 2 14 6 18 -2
~pram 6 11 9 -3 10 -2 11 -2 14 -8 15 5 16 -3 17 -2 18 11
~prea 7 2
~prec 2 -7 15 12
~pres 5 5 7 -2 9 5 12 -3
~prit 7 -6 9 8
~prob 7 -3 10 -2 11 -2 14 -3 15 -2 16 -2 18 19
~prop 5 -5 8 -3 12 7 14 3
~prun 6 -3 10 -5 12 4 13 4 14 14 18 -5
~psed 6 2 14 7 18 -3
~psta 2 -2 3 2 7 2 17 7 18 -3
~pudd 7 -2 11 -3 14 -2 16 13 18 -2
~pule 7 2 9 -2 13 4
~pulk 9 10 18 -3
~pulm 13 4
~push 8 13 18 -3
~put> 4 -6 5 -2 7 -2 12 6 16 -2 18 10
~putt 9 -2 12 2 15 -2 18 12
~putz 6 2 14 3
~qual 1 5 2 2 13 -2 16 -2
~rack 1 3 2 -10 6 2 9 2 11 2 14 4 15 9 17 -2 18 -4
~rad> 11 2 15 6 18 -2
~radi 0 -2 7 3 9 -2 11 17 14 -2 16 -4 18 -4
~rage 6 2 7 6 9 -2 10 5 11 -3 14 2 15 -2 16 4 18 -7
~rail 4 -2 14 19 18 -5
~rain 9 2 11 -3 13 3 14 4 16 4 18 -2
~ram> 6 12 9 -2 10 -2 14 -8 15 -3 16 -3 17 -2 18 14
~ramp 17 2
~ranc 2 -2 6 11 8 -7 9 -2 11 -2 14 6 15 -3 16 5 17 -2 18 4
~rand 1 -3 14 7 15 6 16 -2 18 2
~rang 1 3 2 -2 3 3 15 8 18 -2
~rank 13 9 14 6 16 -2
~rann 10 4
~rau> 3 3 12 3 17 -2 18 -3
~rauc 1 3 4 2 5 -2 7 7 9 -2 10 -3 11 5 12 -2 14 -3 15 7 16 2 17 -2 18 -4
~raum 1 2 10 7 12 -8 16 6 18 -2
~raus 5 8 8 4 9 -3 10 2 11 -2 12 -2 14 -4 18 5
~rbei 4 2 9 2 18 2
~rbel 2 11 18 -2
~rbox 14 3 15 2
~rch> 2 9 6 3 13 -4 14 -2 18 2
~rchg 6 5 10 4 14 -2 18 -2
~rcom 15 6 18 -2
~rdac 6 15 14 -6 18 -3
~rde> 3 5 8 5 15 -3 16 10 17 -2 18 -6
~rden 5 -2 6 -2 7 -2 9 3 12 -2 13 -2 14 17 16 -4 17 11 18 -8
~rder 12 5
~rdge 0 7 12 3 18 -4
~rds> 6 2 14 5
~reac 5 20 8 3 14 -3 16 -2 17 -2 18 -7
~read 7 2 12 2
~reak 3 11 5 -5 6 7 10 -2 12 4 14 2 17 -2 18 -6
~ream 5 6 12 -3
~reat 1 6 3 5 4 8 14 -2 17 -2 18 -4
~rech 2 -6 15 10 18 4
~red> 1 -3 3 2 12 3 18 2
~ree> 10 -4 11 -3 14 11
~reet 7 -3 8 23 14 -7 15 -2 18 -4
~regn 6 4
~rehe 11 6 18 -2
~rein 12 -2 16 3
~ren> 1 2 12 2 14 -2 15 3 17 3
~renn 1 5 9 -2 11 21 13 -2 14 -3 15 -2 16 -3 18 -7
~repa 9 2 12 2
~repl 2 -4 7 -2 9 9 14 4
~repp 1 8 6 2 9 -2 10 -2 18 4
~res> 1 2 2 2 5 4 7 -2 11 -6 12 -2 14 4 16 8 18 -2
~resp 4 2 13 4 14 -3 18 7
~ress 5 4 7 -2 9 5 12 -3 16 2 18 -3
~rett 16 4
~rew> 6 11 14 -4 15 -2 16 5 17 -2 18 2
~rfal 7 3 9 -2 18 2
~rflo 7 -2 16 5
~rgen 6 4 9 2 11 -2 14 -3 15 -2 16 -4 18 16
~rhah 2 2 7 2 9 -2
~rich 6 -2 7 -6 9 6 14 21 18 -9
~rici 2 -3 10 7 14 -2 18 6
~ridg 9 -3 11 -2 13 7
~rido 1 3 14 -2 16 3 17 7 18 -3
~riec 0 4 1 -2 2 2 9 2 18 -2
~rief 14 2 15 6 18 -2
~rier 9 2 13 4 18 -2
~rill 14 -4 15 -2 16 2 17 2 18 11
~rin> 0 6 3 -2 17 2 18 -2
~ring 0 -2 5 -2 9 -3 10 4 11 8 12 -2 14 -5 15 13 16 -2 18 -3
~ripp 7 3 9 5 18 -2
~rips 7 -2 9 8 10 9 13 -4 18 -3
~riss 8 5 9 -2 10 -2 14 6 15 -3 18 -2
~ritt 0 6 3 10 14 -2 15 -2 17 -2
~ritz 7 -6 9 8
~rive 7 2 9 -2 10 -2 11 -2 14 25 15 -3 16 -3 17 -2 18 -7
~rker 18 7
~rkin 10 6 12 3 13 2 14 -3
~rks> 0 2 2 11 6 -2 11 -2 15 -9 16 -3 17 5 18 5
~rlet 18 10
~rly> 4 -5 6 6 8 -3 14 2 18 4
~rme> 0 2 11 9 18 -3
~rmin 3 -2 18 11
~rne> 10 10 18 -2
~rnin 1 2 7 -3 9 8 11 2 17 2 18 -3
~rnt> 2 -2 10 3
~roch 6 3 9 10 10 -2 14 -7 16 -2 18 6
~rock 1 2 6 5 7 -2 13 5 18 -2
~roff 6 3 15 5
~rohr 7 2 9 8 10 4 14 -2 18 -2
~roht 3 12 14 -2 18 -3
~roke 1 -2 4 4 5 4 6 -2 7 3 8 -6 9 -4 12 -3 13 -2 14 6 15 -3 16 5 17 -2 18 6
~roll 1 14 14 -7 16 -2 18 6
~rom> 2 3 7 4 9 -3 10 -2 14 -2 15 2 16 2 17 2
~rong 9 -2 11 -2 12 5 14 -2 16 7 18 2
~ront 8 -3 14 8 15 2 17 10 18 -7
~roof 6 -4 11 -3 14 9 16 3 18 7
~room 3 4 6 -2 8 -2 14 2 17 -2
~rop> 17 2
~rope 5 -5 8 -3 12 7 14 3
~ropf 11 3
~ropp 4 -2 6 -2 7 -2 9 2 18 8
~ror> 5 -5 12 3 16 -4 18 9
~ross 2 10 14 -2 16 -2 18 -2
~roug 7 8 9 -4
~roun 5 4 12 -3 15 7 18 -2
~rown 2 2 7 -2 9 2
~rper 11 5
~rpet 16 3 17 4 18 -2
~rrad 10 -2 14 6 15 6 18 -3
~rrid 1 3 14 -2 16 3 17 7 18 -3
~rror 5 -5 12 3 16 -4 18 9
~rrt> 9 -2 10 -2 11 -2 14 4 15 22 16 -2 17 -2 18 -8
~rry> 5 2 12 -2
~rsch 15 2
~rson 4 2
~rst> 7 5 11 -3 14 -2 18 8
~rstu 2 3 12 11 16 -2 18 -3
~rtur 5 6 8 -5 14 4
~rty> 3 -3 11 -2 13 3 14 7 16 -3 18 2
~ruck 7 7 9 -6 10 -2 11 -4 14 -6 15 -3 16 -2 17 17 18 5
~ruhe 2 3 5 -2 9 -2 10 -2 11 -2 12 -3 14 -2 15 -2 17 10 18 8
~run> 7 2 12 2
~rung 1 -3 2 2 6 -3 9 -2 10 3 11 4 12 2 13 3 15 -2 16 -2 17 7 18 -4
~runn 9 -2 17 7
~runs 7 -2 9 2
~runt 6 7 7 15 14 -5 16 -2 18 -5
~rust 14 8 18 -2
~rvic 11 4 12 2 18 2
~rwel 1 -9 16 10
~ryer 13 4
~ryth 1 10 4 -7 7 2
~rywh 16 9 18 -2
~rzen 0 2
~rzt> 4 4 6 2 18 -3
~sade 6 2
~safe 18 3
~sam> 9 2 12 3
~samm 9 -2 13 2 14 -3 18 11
~says 3 14 11 -3 18 -6
~sban 3 -11 4 2 18 12
~sch> 2 2 14 11 18 -3
~scha 1 -4 2 2 10 8 18 3
~schb 9 21 14 -4 15 -2 18 -4
~sche 1 -3 5 4 7 6 8 3 9 -5 14 -4 15 9 16 -3 18 -2
~schi 13 10 15 4 17 -2 18 -5
~schk 7 -7 9 9 13 4 18 -2
~schl 3 -3 6 -2 7 -4 8 10 9 -3 10 -3 11 -2 15 5 16 -3 17 6
~schm 2 2 13 5 18 -2
~schn 10 -2 11 -2 14 6 15 -2 16 5
~scho 0 5 5 -2 7 2 9 -2 10 -2 11 -2 12 3 14 -3 15 -2 18 11
~schr 3 2 5 -2 9 -2 13 8 14 5 17 2 18 -4
~scht 7 -2 9 8 11 -2 12 2 14 2 15 2 17 -2 18 -5
~schu 10 -2 16 -3 18 14
~schw 0 4 1 3 2 -2 10 -2 11 -3 14 21 15 -2 16 -2 17 -2 18 -9
~scre 5 5 6 12 12 -3 14 -2 16 -2 18 -3
~sed> 6 15 14 2 18 -7
~see> 1 5 9 -2 10 -2 11 -2 14 -3 15 -2 16 -3 18 17
~sehe 1 3 16 -2 17 2
~sehr 12 3
~sein 3 3 5 -2 6 5 12 3 14 -2 16 -3 17 -3 18 4
~seit 5 2 12 4 16 2 18 -3
~sel> 8 14 10 -2 14 -3 15 10 18 -7
~self 9 -2 14 -2 15 23 18 -11
~seme 7 7 11 -3 12 5 18 -3
~sen> 6 3 8 9 12 2 14 -4 15 -2 16 -2 18 -3
~ser> 7 7 9 10 10 -2 11 8 14 -3 15 -2 16 -2 17 -2 18 -9
~serh 2 2 7 2 9 -2
~serv 4 -7 11 3 12 2 18 10
~ses> 11 -6 14 -2 16 -2 17 2 18 15
~sger 8 6 15 -2
~she> 4 16 17 -2 18 -5
~shed 6 -2 8 3 14 -3 15 23 18 -8
~sher 1 -4 13 13 14 -3 15 14 18 -8
~shin 2 9 7 3 9 -5 18 -2
~shoc 18 5
~shou 9 -2 15 -2 16 -3 17 9 18 5
~show 7 -12 9 15 11 2 12 4 13 3 14 -2 15 -2 18 -3
~shut 5 5 8 -2 14 3 17 9 18 -7
~shwa 13 8
~sich 0 3 1 -2 6 7 9 4 11 3 14 -2 15 -2 16 -2 18 -7
~side 3 12 5 3 7 -6 9 8 14 -2 18 -5
~sie> 0 3 3 3 4 4 17 -3 18 -3
~sieh 1 14 16 -3 18 -6
~sin> 7 3 9 2
~sinc 7 -2 9 8 18 -2
~sind 14 -2 18 12
~sing 0 9 5 4 7 2 9 -2 12 -3 13 -4 18 -2
~sink 7 3
~sitz 5 2
~sive 4 2 13 4 14 -3 18 7
~skas 2 4
~slam 5 2 14 5 15 -3 17 8 18 -3
~slei 0 2
~slow 12 4
~smal 9 2 11 -5 14 8
~smel 0 2 11 2 13 2 16 5 18 -4
~smok 1 2 12 -2 14 -2 15 13 16 7 17 -2 18 -5
~snt> 9 2 11 -3 12 7 13 9 14 -2 15 4 16 -2 18 -6
~soak 7 2
~sock 10 11 18 -2
~some 0 3 2 -9 3 4 5 -3 6 -2 7 -2 9 -3 10 -2 11 -2 12 -5 13 -3 14 -5 15 7 16 9 17 2 18 14
~son> 6 -4 11 5 18 5
~spac 4 -7 18 17
~spar 2 12 15 -6
~sper 9 -2 14 -2 15 21 16 2 18 -8
~spie 5 -7 12 11 17 4 18 -2
~spon 4 2 13 4 14 -3 18 7
~spre 2 -7 7 2 15 11
~spri 7 -6 9 8 11 2
~spru 2 3 6 -3 7 3 9 -3 13 4 18 2
~spul 7 2 9 7 13 6 14 -2 18 -3
~ssad 6 2
~ssch 1 4
~sse> 2 9 13 -4 14 5 17 6 18 -4
~ssel 8 15 9 -2 10 -2 14 -3 15 10 18 -7
~ssen 6 5 8 10 12 3 14 -5 15 -2 16 -2 18 -3
~sser 7 4 9 12 10 -2 11 6 14 -3 15 -2 16 -2 17 -2 18 -5
~ssin 0 9 5 5 12 -3 13 -4
~sst> 1 8 6 8 8 -2 9 -2 10 -2 11 4 15 -3 16 -4 17 -3 18 -2
~sste 9 -2 11 4 14 16 15 -2 18 -6
~ssur 7 -2 9 5
~stai 2 -2 3 6 4 -4 6 7 7 3 9 -3 11 -2 14 -3 15 -2 16 2 18 2
~stal 4 -2 15 4
~stan 4 -2 14 5 17 6
~star 13 3 17 7 18 -2
~stat 2 -5 11 11 14 -2 18 3
~ste> 9 -2 11 3 12 2 14 15 15 -2 16 -2 18 -6
~stec 2 3 10 5
~steh 1 2 7 4 12 3 18 -4
~stei 1 4 2 -2 14 -2 18 6
~stel 9 -3 10 -2 14 13 15 -2 16 -3 17 -2 18 6
~sten 2 3 9 5 10 -2 14 -3 15 3 18 6
~ster 1 3 2 -6 6 3 7 2 9 -3 14 5 15 5 18 -3
~stic 12 3 15 2 18 -2
~stif 15 2
~stil 2 2 3 2 4 2 9 -2 14 -2 18 8
~stin 12 -2 16 13 18 -3
~stoc 5 -2 7 -2 10 24 12 4 14 -2 16 -2 18 -16
~stop 9 3 10 4 12 2 13 5 14 -3 18 -3
~stor 1 13 2 -2 7 3 9 -2 10 -2 11 5 14 -2 15 -2 16 -5 17 7 18 -7
~stov 11 -2 13 9
~stra 3 3 15 8 18 -2
~stre 7 -3 8 21 9 2 14 -5 15 -2 18 -4
~stri 6 -3 9 -2 14 27 15 -2 18 -10
~stro 0 2 7 -2 9 -3 10 4 16 6
~stuc 14 2
~stuh 2 3 12 11 16 -2 18 -3
~stun 4 13 14 -2 15 -3 17 8 18 -6
~stur 6 2 8 6 14 5 16 -2 17 -2
~supp 7 -4 9 3 18 9
~sure 1 -3 7 -4 9 5 18 4
~swer 5 3 12 -3
~szah 18 3
~tack 4 -4 14 7 18 3
~tag> 0 6 3 -2 12 2 17 4 18 -2
~tage 5 6 18 -2
~tags 1 -2 3 -5 10 3 17 12 18 -5
~tain 1 3 6 -2 7 4 9 -2 11 -2 14 17 17 -2 18 -8
~tair 2 -2 3 6 4 -4 6 7 7 3 9 -3 11 -2 14 -3 15 -2 18 2
~take 4 2 9 5 10 -6 13 3 14 12 18 -6
~tall 4 -2 15 4
~tand 4 -2 14 6
~tap> 2 8 7 -2 9 13 11 -2 13 -5 18 -3
~tark 17 2
~tart 13 3 17 7 18 -3
~taus 7 -2 9 11 10 4 14 -3 18 -2
~tch> 7 -6 9 -2 10 20 15 -2 17 5 18 -7
~tche 3 -3 5 -2 7 2 11 -2 12 6 15 -2 16 -3 17 -2 18 12
~teck 2 3 10 5
~tect 15 7 18 -2
~ted> 5 17 6 2 14 -5 15 -2 16 -3 17 -3
~teht 1 2 7 4 12 4 18 -4
~tein 6 2 14 -2 18 7
~tell 4 -4 9 -3 10 -2 14 12 15 -2 16 -3 17 -2 18 10
~ten> 0 2 1 -4 6 4 7 -2 8 5 10 -3 11 -2 13 -2 15 -3 18 7
~teni 3 7
~tens 14 -3 15 7
~ter> 7 7 9 6 11 2 14 2 15 -3 16 -3 17 -2 18 -4
~terb 14 3 15 2
~terc 15 6 18 -2
~term 3 -2 18 11
~tern 2 -5 7 3 9 -3 10 6
~tert 1 4 2 -8 15 8
~tery 15 8
~tes> 2 9 6 3 9 7 11 -2 13 -6 14 4 15 -2 16 -2 18 -7
~test 10 -2 15 6 18 6
~tet> 11 5 14 -2
~than 1 -2 14 -3 15 -3 18 20
~that 4 -7 7 2 18 8
~the> 14 4 15 -2
~ther 1 2 15 -2 16 3
~thic 1 2
~thin 0 5 1 5 2 -11 4 3 6 -2 9 -3 10 -2 13 -3 14 -3 15 -3 17 6 18 14
~this 5 5 9 9 11 -3 12 -2 18 -3
~thou 3 -3 10 2 18 2
~thre 3 5 11 -3 14 -3 15 -2 16 5 17 -2 18 7
~thro 3 8 4 9 6 -2 7 5 9 -4 10 3 11 -2 14 2 15 -2 16 -2 17 -2 18 -7
~tice 5 -4 12 -8 18 14
~tief 7 26 9 -3 16 -2 18 -14
~tiff 15 2
~tig> 12 2
~til> 6 -2 9 -2 14 -2 17 3 18 10
~tile 6 -10 14 20 18 -4
~till 2 2 3 2 4 2 9 -2 14 -2 18 8
~time 7 4 18 2
~ting 2 -2 3 6 5 -2 6 -2 9 -4 10 -3 11 8 12 -2 13 -2 14 -3 15 5 17 10 18 -5
~tink 12 -2 16 13 18 -3
~tion 7 -3 10 10 12 2 18 -4
~tle> 10 9 12 3 13 -2
~tly> 9 2 11 2
~tock 5 -2 7 -2 10 24 12 4 14 -2 16 -2 18 -16
~toil 9 11 18 -2
~ton> 10 -3 12 6
~tonn 7 -4 16 14 18 -3
~too> 11 4
~top> 1 2
~topf 6 -3 9 5 14 3
~topp 9 -2 10 7 13 2 14 -2 18 -2
~tops 12 3 13 5 18 -2
~tor> 7 2 9 -3 10 -3 11 9 12 7 14 3 16 -5 17 -2
~tore 1 15 2 -2 7 2 16 -5 18 -3
~tors 11 6 15 2 18 -3
~tove 11 -2 13 9
~towe 7 2
~tran 2 -2 3 2 6 10 8 -7 9 -3 10 7 11 -2 12 -2 14 4 16 3 17 -3
~trap 9 2
~trea 9 2
~tree 6 2 7 -2 8 20 10 -5 14 3 15 -2 16 -2 17 -2 18 -5
~trep 1 8 6 2 9 -2 10 -2 18 4
~tric 0 -2 6 -3 9 -2 10 4 14 20 15 -2 16 -2 17 -2 18 -3
~troc 1 2 13 5 18 -2
~trom 0 2 2 2 7 -2 9 -2 10 5
~tron 16 8 18 -2
~trop 11 3
~tsch 12 3 14 5 16 -2 18 -2
~tsid 3 15 18 -5
~ttac 4 -4 14 7 18 3
~tte> 0 3 1 -2 5 -2 11 7 12 -3 14 -3 15 2 17 -2 18 2
~tten 6 6 7 -2 9 -2 10 -2 14 5 15 -2 16 5 18 -3
~tter 9 10 10 -2 11 -2 14 13 15 5 16 -3 18 -9
~ttin 10 -2 11 -3 14 -3 15 -2 16 6 17 -3 18 12
~ttle 8 -8 10 8 12 2 13 -2 14 -2 16 12 18 -2
~tton 10 -4 12 8
~tuck 14 2
~tuhl 2 3 12 11 16 -2 18 -3
~tund 1 3 15 -2 17 10 18 -2
~tung 0 4 4 10 7 -7 9 7 18 -5
~tur> 3 4 5 3 6 -2 8 2 9 -2 11 -2 14 11 15 -2 16 -2 17 -2 18 -2
~ture 3 -2 5 -2 14 -8 16 6 17 4 18 11
~turn 2 2 7 10 9 -3 10 -2
~turz 6 7 14 -2 18 -2
~twas 15 7 18 -2
~two> 3 12 5 3 6 -3 11 -2 17 -2 18 -4
~tze> 12 2
~tzt> 2 3 6 -3 7 -3 9 4 10 -2 18 10
~tzte 1 -8 14 8 18 4
~ualm 1 5 2 2 13 -2 16 -2
~uber 6 5 7 -2 16 2 18 -2
~uch> 1 3 16 2
~uche 4 3 10 -2 15 2 16 -2 18 7
~uchm 15 11 18 -3
~ucht 1 -5 7 12 9 -3 10 5 11 9 15 -2 18 -11
~uck> 9 2 14 2
~ucke 0 -2 7 7 9 -4 11 4 14 -2
~uddl 7 -2 11 -3 14 -2 16 13 18 -2
~udly 8 -5 17 7
~uen> 18 10
~ufen 14 -3 15 13 18 -5
~ufge 5 -2 8 2 12 5 16 -2
~uft> 0 -2 11 3 15 2 18 -3
~ufzu 10 2 12 13 14 -2 18 -5
~uge> 6 2 10 -2 11 -2 14 22 15 -2 18 -8
~ugen 1 14 16 -3 17 3 18 -6
~ugh> 3 -3 7 6 8 8 9 -3
~ught 1 4 6 -4 18 8
~uhl> 2 3 12 11 16 -2 18 -3
~uhls 13 11 18 -2
~uhr> 9 11 14 -3 16 -4 18 6
~uild 0 12 1 -3 7 -4 8 2 14 -2 17 5
~ulb> 2 -2 10 7
~uld> 4 -3 5 -3 7 -2 9 -3 10 -4 11 -2 12 -6 14 13 16 -3 17 -2 18 22
~ulka 9 10 18 -3
~ull> 6 -2 7 -7 10 -2 14 17 15 -2 16 4 17 7 18 -9
~ulma 13 4
~ult> 1 3 9 3 15 -3
~umbe 5 -2 9 -3 18 10
~umge 1 2 14 6 18 -2
~umme 0 7 11 -2 18 3
~ummt 2 2 13 2 15 2
~umpe 16 11 18 -5
~ums> 9 -2 10 27 14 -5 15 -8 18 -4
~und> 3 3 6 3 7 5 9 -2 10 -2 14 -4 18 -5
~unde 6 8 7 3 9 -6 10 -4 11 12 12 -2 14 -7 15 -4 16 14 17 3 18 -12
~undi 1 2 9 2 11 -2 15 -3 18 10
~undr 13 7
~ung> 1 -3 2 -2 4 3 6 -3 7 -2 9 -2 10 6 11 14 12 -2 14 -6 15 -5 16 -3 18 3
~unge 7 -8 9 9 10 3 12 4
~ungs 2 3 8 3
~unke 2 10 10 23 12 -2 15 -7 16 -2 18 -14
~unkt 2 2 10 2 13 2
~unni 9 -2 17 7
~unre 4 2 13 4 14 -3 18 7
~uns> 5 2 7 5 12 -2 14 -2 17 8 18 -6
~unte 6 4 7 12 8 9 9 -2 10 -2 14 -5 15 -3 16 -3 18 -6
~unti 2 -4 6 -2 10 5 14 -2 17 3 18 10
~upbo 14 3
~uppl 7 -4 9 3 18 9
~upst 2 -2 3 2 7 2 17 7 18 -3
~urch 2 8 6 6 10 2 13 -4 14 -3 16 -2 18 -3
~urde 3 5 8 5 15 -3 16 10 17 -2 18 -6
~ure> 5 -2 7 -2 9 4 11 2 14 -8 16 5 18 10
~urge 18 9
~urn> 2 2 7 10 9 -2 10 -2
~urni 1 2 5 -2 10 -2 14 -8 16 5 18 12
~urnt 2 -2 10 3
~urs> 1 -6 4 -2 6 -4 7 -5 16 7 17 12
~urst 7 7 11 -2
~urzt 6 2
~usba 3 -11 4 2 18 12
~usch 9 13 10 3 14 -3 15 2 18 -3
~use> 5 -3 7 -2 10 7 12 -7 13 -4 14 -3 15 -2 16 -4 18 21
~usge 8 3 9 -2 14 -3 15 18 16 -2 18 -8
~ush> 8 12 9 5 14 -2 18 -5
~uss> 2 2 7 -7 9 15 10 -2 11 -2 12 2 14 5 15 -2 16 -3 17 -2
~usse 1 -2 6 3 8 12 9 -2 12 2 14 -4 15 8 16 -2 18 -8
~usst 9 -2 11 4 14 16 15 -2 18 -6
~ust> 6 11 9 -2 11 4 14 3 15 -2 16 -4 18 -6
~ustu 6 -2 8 4 10 -2 14 9 16 -2 17 -2 18 2
~ute> 6 4 10 -2 14 -2 17 4 18 6
~uten 0 5 5 3 6 4 9 -2 14 -2 18 -5
~utes 7 3 9 -2
~utsi 3 15 18 -5
~utt> 9 -2 11 -2 12 2 15 -2 18 12
~utte 14 20 18 -10
~utto 10 -4 12 8
~utz> 6 2 14 3
~utze 12 4
~valv 7 4
~vato 5 2 10 -2 12 11 18 -3
~ved> 4 -7 5 5 12 -3 18 8
~ven> 0 -2 1 4 10 -3 11 -2 13 10 14 -2
~veni 6 -2 7 -2 9 4 17 2
~ver> 0 2 1 -2 2 5 6 12 7 4 9 -6 10 2 11 -2 13 -5 15 7 16 -2 17 -3 18 -7
~verb 1 -4 9 -2 11 -2 14 -2 15 -2 18 20
~verd 4 3 15 5 18 -3
~vere 13 2
~verf 7 -2 16 5
~verl 14 -2 15 5 18 8
~verr 1 3
~vers 1 -3 9 5 18 2
~very 1 4 4 -4 10 -2 11 -4 13 4 14 -3 15 -4 16 2 17 18 18 -7
~ves> 2 2 16 4 18 -2
~vice 11 4 12 2 18 2
~viel 18 2
~ving 1 3 3 2 4 2 15 -2 18 3
~voll 16 9 18 -3
~vom> 1 -6 6 9 7 -2 10 9 14 -2 16 -2
~von> 6 3 14 -2 17 4 18 -2
~vor> 1 13 3 -2 10 2 16 -2 17 -2
~wack 6 -2 9 17 10 -2 14 5 15 -2 18 -5
~wage 7 2 9 -3 12 3 14 -3 18 11
~wake 17 12 18 -6
~walk 6 2 8 11 18 -5
~wall 6 -2 9 -2 14 8 16 8 17 -2 18 -4
~walt 14 8 18 -3
~wand 3 -2 6 8 7 12 9 -2 10 -2 14 2 16 -3 18 -6
~wann 11 2 12 3 14 -2 15 2 18 3
~want 5 -4 12 -8 16 -2 18 17
~ward 8 -3 14 11 18 -3
~warm 9 -10 10 -2 11 29 13 4 14 -3 15 -2 16 -2 18 -6
~warz 1 4 2 -2 9 -2 10 -2 11 -2 14 22 15 -2 17 -2 18 -8
~was> 1 2 2 -3 4 8 5 -2 7 -2 10 -4 11 -4 12 5 15 6 16 -4 17 -2 18 3
~wasc 13 9 17 -2 18 -3
~wash 2 8 13 8 14 -2 15 -2 18 -3
~wass 7 4 9 13 10 -2 11 6 14 -3 15 -2 16 -2 17 -2 18 -5
~wate 0 2 6 -2 7 8 9 14 10 -2 11 7 14 -3 15 -2 16 -2 17 -2 18 -8
~way> 5 -3 6 15 9 -3 10 -4 11 -2 13 2 14 -2 15 -2 16 -2 17 -2 18 8
~week 9 4 11 -3 17 6 18 -3
~weg> 6 2 14 -2 16 -2 18 10
~wei> 5 6 9 2 10 3 18 -2
~weit 15 3
~well 1 -9 4 12 16 9 18 -4
~wenn 2 13 13 -4 18 -2
~wer> 1 -6 2 20 5 -2 6 -2 7 -9 9 11 11 -2 12 -2 15 -2 16 -3 17 -2 18 5
~werd 2 -2 6 -2 7 -2 9 5 12 -2 13 -2 14 14 16 -3 17 14 18 -14
~were 14 -2 18 11
~wet> 7 -2 9 -3 10 -2 14 26 15 -2 18 -8
~when 1 -2 2 5 4 -3 9 3 10 9 11 -4 12 6 13 -7 15 8 16 -2 17 -3 18 -6
~wher 9 -3 16 7 18 6
~who> 7 -5 14 -2 18 18
~whol 7 -3 9 6
~wied 11 2 14 -3 18 8
~wife 1 -2 4 14 17 -2 18 -5
~will 3 12 9 6 10 -2 11 -2 12 3 14 -3 15 -2 16 -2 17 -2
~wind 0 3 1 9 6 4 9 -2 15 -2 18 -4
~wing 0 13 7 -3 9 -3 16 4 18 -2
~wir> 5 2 6 -2 7 3 10 -2 11 -2 12 2 15 -2 16 -2 18 10
~wird 0 2 7 10 10 -3 11 -2 13 3 14 -2 15 -2 16 -2 17 3
~wire 2 4
~wisc 5 6 16 2 18 -2
~with 2 -2 5 -2 7 5 9 -3 12 3 17 6
~wnst 1 2 7 3 8 2
~woch 9 2 12 3 16 2 18 -3
~wohl 0 7 18 -2
~wohn 1 2 5 2 7 -2 8 7 9 -2 11 12 14 -6 15 -3 16 -2 18 -5
~wont 8 -2 10 -2 11 3 13 5 14 11 16 -3 18 -4
~work 5 -5 6 -2 7 -3 9 4 10 5 14 -3 16 -2 17 4 18 5
~woul 4 -4 18 8
~wurd 3 5 8 5 15 -3 16 10 17 -2 18 -6
~yard 2 17 3 4 7 4 9 -3 10 -6 11 -2 14 -4 15 -2 16 -3 17 14 18 -12
~year 4 -2 7 -6 14 4 18 8
~yell 0 15 7 -2 9 -2 18 -2
~yer> 13 4
~ying 4 2 5 -2 7 2 9 -3 14 -2 15 20 17 -3 18 -6
~you> 3 -3 8 4 14 -3 15 -2 16 -2 18 12
~ythi 1 10 4 -7 7 2
~ywhe 16 9 18 -2
~zahl 1 -9 10 2 18 12
~zehn 6 -2 7 5 9 -2
~zeig 5 -7 11 7 12 7 13 3 18 -2
~zen> 9 2 11 -2 13 4 18 -3
~zieg 6 6 14 -2 18 -2
~zieh 0 2 9 -2 13 2 16 3
~zimm 6 3 8 -5 11 2 14 5
~zing 2 -17 11 6 15 -2 17 12 18 13
~zkor 11 5
~zug> 5 2 9 -2 10 -2 12 16 14 -2 18 -5
~zund 1 -3 9 -2 10 -2 11 25 13 3 14 -3 15 -2 16 -2 18 -7
~zung 0 -3 11 16 18 -3
~zwei 5 6 9 2 10 2 15 2 18 -3
~zwis 5 7
~zzy> 0 5 11 -2
~абус 12 4 16 -2
~абут 14 -2 16 9 18 -3
~авар 9 15 11 -3 16 -2 18 -3
~авил 9 2
~ався 4 17 9 2 10 -2 11 -2 12 2 14 -5 15 2 16 -2 18 -5
~адає 6 2 7 -2 10 9 12 4 14 -2 18 -3
~азом 0 2
~азу> 9 4 11 -2
~аида 14 -2 16 -3 18 8
~аков 4 17 7 5 9 2 10 -2 11 -2 14 -3 15 -2 16 -2 18 -6
~акри 7 3 9 2 14 3 18 3
~ала> 1 -4 4 9 6 -2 14 2 16 4 18 -2
~алас 10 4 13 5 14 -4
~алах 2 3
~але> 2 -2 7 -3 9 3 11 4 18 -3
~ален 9 4 10 -2 11 14 14 -2 16 -2 18 -5
~али> 3 9 5 -2 6 -2 7 -4 8 7 9 2 10 -2 11 -2 12 -2 14 -9 15 10 16 16 17 -4 18 -12
~алив 2 3
~алил 6 2
~алки 13 2 14 -2 16 9 18 -3
~алко 4 11 6 -7 9 -2 16 4 18 5
~ало> 5 -3 7 9 9 -6 12 8 18 -2
~альн 2 16 9 -2 14 -2 18 -4
~алюв 5 -3 6 -2 12 5 14 -6 15 -2 16 21 18 -4
~алі> 2 -2 7 -2 9 3 11 -2 14 -3 15 -2 16 -2 18 15
~аліз 6 12 9 -2 14 -4 15 -2 17 6 18 -5
~ама> 5 2
~амав 9 4 12 3 14 -4 15 5 18 -2
~амал 8 8 10 3 13 5 14 -8
~аман 10 -2 14 17 15 -2 16 -2 18 -3
~амер 6 -3 13 4 15 7 18 -3
~ами> 3 -6 5 3 7 16 9 -3 10 -2 12 3 14 -4 15 -2 16 -3 18 3
~амик 2 7 8 10 14 -7 17 -2 18 -2
~амкн 8 4
~амок 5 2 6 -2 8 6 9 -2 10 -2 14 -3 15 8 16 -3 18 2
~ампа 10 15 12 -3 18 -2
~ампо 10 12 18 -3
~амін 10 5 12 2 16 -2 18 -3
~ана> 7 -4 9 4 10 -2 14 15 15 -2 16 -2 18 -3
~анг> 7 4 9 -4
~анку 3 -3 14 -2 17 17 18 -3
~ання 2 7 7 -4 9 7 16 -2 17 -2 18 3
~анні 7 -8 9 10 10 2 14 5 18 -3
~ано> 0 15 7 -3 9 5 11 -8 13 6 14 -2 15 -2 18 -5
~анов 4 -2 15 4 18 2
~анці 9 -2 10 -2 11 -2 14 -3 15 -2 18 20
~анчи 14 -2 16 -3 18 8
~ані> 8 2
~апад 10 10 12 4 18 -4
~апал 2 -2 11 8 13 2 18 -2
~апах 9 4 14 -3 16 13 18 -3
~апає 9 2 11 2
~арбу 8 -2 14 20 15 -2 18 -5
~арея 11 8 17 -4
~ареі 11 4
~арти 0 11 8 15 9 -3 10 -2 11 -5 14 -8 18 -3
~аряч 9 3 11 15 14 -2 16 -2 18 -4
~аска 11 -2 14 10 15 -2 18 4
~астр 5 6
~ась> 6 2 9 8 10 2 13 4 15 -2 16 -2 18 -5
~ася> 1 3 6 2 13 -3
~атар 1 -3 11 10 15 4 17 -3
~ати> 0 2 1 7 6 -2 7 8 9 -3 10 -2 11 -2 14 5 15 -2 16 -3 18 -2
~атис 5 4
~атоп 14 2
~ату> 9 4 11 -2
~атчи 1 -4 10 2 15 4
~ать> 17 10 18 -3
~аті> 7 10 9 -2 14 -2 18 -2
~ахне 1 2
~аход 8 2 10 4
~аху> 6 14 9 -2 10 -2 14 -8 15 -2 16 -2 18 11
~ацює 11 2 12 4 13 2 18 -3
~ація 9 -2 14 -2 15 -3 17 6 18 8
~ачин 8 -6 12 2 14 7 15 -2 18 7
~ашин 1 2 2 17 9 -5 10 -2 14 -2 15 -2 17 5 18 -4
~ашно 10 4
~ают> 9 7
~ають 6 -2 8 -2 9 -4 10 -4 11 -3 12 -3 13 -2 15 4 16 3 17 34 18 -14
~аємо 7 30 9 -2 10 -2 14 -6 15 -2 16 -2 18 -6
~аєть 0 3 4 7 6 9 7 2 8 4 10 -2 14 -7 16 -2 17 -2 18 -8
~бабу 12 4 16 -2
~балк 4 11 6 -7 9 -2 16 4 18 5
~бата 1 -3 11 10 15 4 17 -3
~без> 8 2 9 10 18 -3
~бето 16 4
~бив> 3 -16 15 7 17 -7 18 25
~били 2 10 3 10 8 3 9 -2 10 -3 14 -3 15 -2 16 -2 17 -4
~бира 7 12 14 -3 18 -3
~бите 8 -2 16 6
~бна> 4 3 14 -2 18 10
~боил 11 3
~брат 5 4 16 4 18 -2
~брии 2 2
~бува 3 11 9 3 14 7 16 -2 17 -4 18 -9
~буди 3 2 9 3 11 -3 18 -2
~будь 18 8
~буся 12 4 16 -2
~буть 14 -2 16 9 18 -3
~біля 0 3 5 -2 6 -2 8 -2 9 -2 10 5 11 -2 12 -5 14 4 17 -2 18 9
~вав> 5 -3 6 3 12 7 16 -3
~вал> 5 -2 14 15 18 -5
~вали 3 9 6 14 7 -2 9 -2 10 -2 11 -2 14 -11 15 -2 16 17 17 -4 18 -10
~вало 7 10 9 -7
~валь 9 4
~валі 2 -2 7 -2 14 -3 15 -2 16 -2 18 16
~ванн 7 -6 9 11 14 4 16 -2 18 -3
~варт 0 11 8 15 9 -3 10 -2 11 -5 14 -8 18 -3
~вати 8 -8 14 16
~вач> 9 6 14 -2
~вают 5 2 7 3 8 -2 9 -2 10 -2 11 -2 12 -3 15 -2 16 -2 17 23 18 -7
~ває> 7 -2 9 7 10 12 11 -3 13 3 14 -2 16 -2 18 -6
~ваєт 7 7 18 -2
~вели 18 3
~вере 14 3 16 2
~верс 1 11 6 8 10 2 14 -3 16 -6 18 -5
~верх 5 5 10 -2 11 -2 12 9 14 -2 15 -3 16 -3 17 19 18 -11
~веря 14 -6 15 24 17 -2 18 -6
~вері 5 5 8 7 9 -2 10 -2 13 -2 14 10 16 -3 17 -2 18 -3
~весь 17 14 18 -3
~вече 7 -2 10 5
~вечо 17 2
~вже> 5 4 7 4 9 -6 11 10 14 -4 15 -2 18 4
~виби 8 4 10 15 13 -2 14 -2 18 -4
~видк 4 3 14 -2 18 9
~вии> 1 -2 16 2
~виит 5 5
~вили 7 -4 9 7
~вими 10 11 18 -3
~вимк 7 -4 9 4 12 9 18 -2
~вино 7 10 9 -9
~випа 1 -2 4 26 6 -4 14 -6 18 -3
~виси 5 6 7 -3 9 3 18 -2
~вита 18 4
~вити 4 -2 18 3
~витя 5 10 12 -5 13 9 18 -4
~вка> 7 -2 10 -2 11 -2 13 4 14 12 16 -2 18 -3
~вклю 14 12 18 -4
~вмик 10 4 11 3
~вно> 7 -2 9 3
~вноч 1 -2 10 3 17 8 18 -2
~вого 1 5 13 -3
~вода 7 14 9 7 10 -2 14 -2 18 -9
~води 2 13 7 -2 9 10 10 -3 11 6 13 -10 14 -3 15 -3 16 6 17 -2 18 -4
~воду 7 -6 9 17 11 -4 13 3 14 -2
~воді 1 11 9 -2 16 -4
~вона 3 5 4 5 17 -5 18 -2
~ворі 1 -4 3 3 7 2 9 -3 10 2 11 -2 12 -2 13 -2 14 17 15 10 17 -3 18 -14
~впал 6 3
~вста 15 4
~всти 7 30 9 -2 10 -2 14 -6 15 -2 16 -2 18 -6
~всьо 9 5 11 -2
~вся> 4 15 10 -2 11 -2 12 2 15 2 16 -2 18 -5
~вход 6 2 14 -4 18 9
~вхід 14 8 18 -2
~від> 0 16 1 -3 2 17 4 -5 11 -7 13 -10 14 -2 16 3 18 -3
~відк 5 2 12 -2 14 4 18 4
~відп 6 -3 9 2 10 -2 11 -2 14 4 15 -2 16 -3 18 15
~відр 7 18 9 -2 14 -3 18 -4
~відч 1 2 16 -2 18 6
~віді 18 5
~візо 14 -3 18 13
~віи> 13 2
~вік> 3 2 18 -2
~вікн 1 15 4 7 9 -2 10 -2 15 -2 16 -2 18 -5
~він> 4 19 5 11 9 -2 10 -2 12 -7 14 -2 15 -2 16 -2 18 -8
~вірк 18 3
~вітл 1 -2 5 2 10 17 12 -3 18 -3
~газ> 2 -2 9 -2 14 -2 18 15
~газо 0 2 16 2
~гано 0 14 7 -3 9 6 11 -8 13 6 14 -2 15 -2 18 -4
~гаря 9 3 11 15 14 -2 16 -2 18 -4
~гаєм 7 30 9 -2 10 -2 14 -6 15 -2 16 -2 18 -6
~гніт 5 11 12 -5 18 -2
~гово 9 6 12 6 18 -3
~годи 5 27 12 -10 18 -4
~голо 0 2 6 12 7 -2 9 2 11 -2 14 -3 18 -4
~гори 1 2 2 -2 5 7 10 3 13 5 14 -3 16 -2 18 -5
~горя 9 7 18 -2
~горі 1 6 10 9 13 -3 16 -2 18 -3
~грож 3 3
~гріє 13 3
~гуде 12 3 13 4
~дами 7 4 9 -3 12 4 16 -2
~данч 14 -2 16 -3 18 8
~датч 1 -4 10 2 15 4
~дах> 7 6 9 -3 10 -2 15 -2 16 15 17 -2 18 -4
~даху 6 14 9 -2 10 -2 14 -8 15 -2 16 -2 18 11
~дає> 6 2 7 -2 9 3 10 8 11 -2 12 3 14 -3 15 4 16 -2 18 -4
~даєт 0 7 4 13 11 -2 14 -2 15 -2 18 -4
~двал 2 -2 5 -2 14 7 15 -3 16 3 17 -2 18 8
~двер 1 -2 5 3 6 -2 7 -2 8 5 9 -2 10 -3 11 -2 14 4 15 11 16 -2 17 4 18 -6
~двор 1 -4 2 -2 3 3 6 -2 7 2 9 -4 11 -3 12 -2 13 -2 14 15 15 9 16 10 17 -3 18 -14
~деи> 18 4
~день 1 -3 10 2 11 8 14 -3 15 -2 17 9 18 -7
~дере 14 2 16 2 18 5
~дзво 9 -2 11 -2 14 -2 15 10 18 5
~дим> 1 4 16 4
~диму 1 -2 15 5
~дина 3 6 18 -4
~динк 3 2 9 3 11 -3 18 -2
~дині 4 2 5 -5 12 5
~дисп 9 10 11 -2 12 6 18 -3
~дити 0 5 1 -2 4 4 12 2 14 -5 16 -3 17 -2 18 3
~дить 2 16 7 -8 9 9 10 2 11 -2 12 -2 13 -10 14 -2 16 3 18 -3
~диха 0 4 1 10 4 5 9 -2 16 -5 18 -2
~дка> 4 4 14 -2 18 9
~дкри 5 3 15 2
~длог 7 3 14 4
~длоз 9 2
~дних 16 2
~дно> 16 2
~дні> 9 -2 14 6 15 -2 16 -3 17 9 18 -4
~дом> 6 3 18 2
~доми 9 4 13 2 16 -2
~домо 2 2 15 7 18 -2
~допо 4 2 5 2 9 7 12 -2 16 -2 17 -2 18 3
~дорі 7 3 9 -5 10 5 14 -3 15 -2 16 22 18 -10
~дпал 6 -3 13 2 14 7
~дпов 9 4 16 -2 18 4
~дрот 2 2
~друг 12 2
~дтік 9 3
~дуже 14 -3 17 5
~дуть 0 13 7 -4 9 27 10 -2 11 -12 14 -3 15 -2 16 -2 18 -6
~дчин 1 2 14 2 16 -2 18 6
~дъез 9 -3 10 2 11 -2 14 9 15 -2 16 10 18 -6
~дяку 14 -4 15 -2 18 20
~дять 5 -2 6 8 9 3 10 -3 12 5 14 6 15 -2 16 -4 18 -7
~дів> 1 16 14 -4 18 -3
~дізд 6 -2 7 -2 8 6 10 -2 14 7 15 -2 16 2 18 -5
~діти 9 4 11 -2
~еба> 8 -2 10 4 14 12 18 -5
~ево> 6 2 14 5 18 -2
~евір 18 2
~егор 10 8 18 -2
~един 5 -5 12 5
~едь> 6 13 11 3 14 -3 18 -4
~еділ 7 -2 9 3 12 3
~ежа> 1 12 12 -2 18 -6
~ежит 2 13 10 -3 16 -2 18 -2
~екри 7 5 9 -5
~ектр 2 2 10 10 18 -7
~елек 2 2 10 10 18 -7
~елик 18 3
~ель> 2 10 8 2 10 6 12 2 14 -3 16 -4 18 -4
~еля> 2 -3 6 5 9 -2 14 20 15 -2 16 -2 18 -6
~елі> 2 2 7 12 14 -2 16 3 18 -3
~емає 7 -2 9 10 10 6 11 10 12 -2 13 -2 14 -4 15 -3 16 -3 17 -2 18 -2
~емон 6 -2 7 -8 9 4 12 2 14 8 15 -2 17 9 18 -6
~ене> 3 3 5 10 14 -2 18 -4
~ении 4 2 9 -2 12 7 14 -4 15 16 18 -9
~ення 7 -4 10 3 11 12 16 -2
~ено> 9 -2 14 -3 15 -2 18 19
~ень> 1 -3 10 2 11 8 14 -3 15 -2 17 8 18 -6
~ені> 12 2 16 7
~епла 11 3
~епов 9 -2 16 9 18 -3
~епри 0 6 4 -3 9 6 16 3 18 -2
~ерди 12 -2 16 6
~ерев 18 6
~ерег 10 8 18 -2
~еред 5 -4 11 -2 12 4 18 13
~ерез 9 4
~ереи 14 3 16 2
~ерек 7 5 9 -5
~ереп 9 -2 16 9 18 -3
~ери> 14 8 16 9 18 -5
~ермі 9 3 18 7
~ерсі 1 11 6 8 10 2 14 -3 16 -6 18 -5
~ерха 5 6 7 -2 18 -2
~ерху 5 -2 9 -2 10 -2 11 -2 12 3 15 -2 16 -2 17 23 18 -9
~ерях 14 -6 15 24 17 -2 18 -6
~ері> 5 5 7 -2 8 7 14 10 16 -3 17 -2 18 -3
~есь> 9 4 11 -3 17 13 18 -3
~етка 10 7
~етон 16 4
~етче 9 10 11 -2 12 6 18 -3
~етьо 10 2
~етіи 9 4
~ече> 7 4 9 5 13 3 18 -2
~ечер 7 -2 10 5
~ечор 17 2
~жає> 5 -2 10 8 12 16 14 -2 15 -2 16 -2 18 -5
~жден 9 10 11 10 14 -2 15 -2 18 -6
~жежа 1 12 12 -2 18 -6
~жежн 1 2
~жить 2 12 7 2 9 -2 10 -2 16 -2 18 -2
~жна> 4 -2 8 2 18 8
~жінк 4 2
~жіть 3 2 5 3 12 -2 17 -2 18 7
~закр 7 3 9 2 14 3 18 3
~зали 2 3 16 3
~зами 2 7 8 10 14 -7 17 -2 18 -2
~замк 8 4
~замо 5 2 8 6 14 -3 15 9 18 -3
~замі 10 5 12 2 16 -2 18 -3
~запа 2 -2 5 -2 9 2 10 6 11 4 12 2 14 -4 15 -2 16 9 17 -2 18 -6
~заст 5 6
~зато 14 2
~захо 8 2 10 4
~заці 7 2 15 -2 17 7
~зачи 8 -6 12 2 14 7 15 -2 18 7
~звер 9 -3 10 -2 11 -2 14 -3 15 -2 16 -2 17 24 18 -4
~звон 9 -2 11 -2 14 -2 15 10 18 5
~зду> 10 -2 14 13 16 -2 18 -3
~зді> 1 2 7 -2 8 5 9 2 16 4 18 -3
~зетк 2 3 10 6
~злам 12 2 13 3 14 7 15 2 16 -2 18 -5
~злив 9 2 13 6 16 -3
~зміш 9 5
~зом> 0 2
~зроб 9 -3 10 -2 11 -2 14 -4 15 -2 16 -2 17 -2 18 27
~зупи 4 3
~зірв 6 2 7 6 8 2 9 -6 14 -2
~ибир 16 3
~ибра 5 4 16 4 18 -2
~иваю 5 3 12 -2 14 4
~иває 7 4 9 6 10 11 11 -3 13 2 14 -3 16 -2 18 -7
~ився 14 5
~игає 7 30 9 -2 10 -2 14 -6 15 -2 16 -2 18 -6
~идан 14 -2 16 -3 18 8
~иде> 1 3
~идка 4 3 14 -2 18 9
~идор 1 2 7 3 9 -4 10 8 18 -2
~ижде 9 3 11 11 14 -2 18 -4
~иико 7 4
~иити 5 5
~ика> 1 -3 7 -2 9 15 10 3 11 -3 12 -2 14 -8 16 6 17 5 18 -5
~икач 10 11 18 -3
~икаю 8 2 10 3 13 -2
~икає 8 8 10 2 11 3 13 3 14 -6
~ики> 3 -7 7 3 9 -3 18 13
~иком 9 4
~икою 7 4
~ила> 14 12 18 -4
~илас 6 3 9 10 18 -4
~илер 11 3
~или> 2 7 3 7 6 -2 7 -5 8 2 9 8 10 -3 11 -2 14 -3 15 -3 17 -4 18 4
~ило> 2 2
~ильн 10 3 13 6 16 -2
~имає 6 6 8 5 10 6 12 -6 13 6 14 -2 15 -2 16 -3
~имик 10 11 18 -3
~имкн 7 -4 9 4 12 9 18 -2
~имо> 1 2 5 3 9 2 11 -3 12 4 14 -2 16 -2 18 3
~иму> 1 -2 15 5
~ина> 0 4 2 -2 3 5 4 3 9 5 10 -2 11 -2 13 8 14 -2 15 -2 16 -3 17 -2 18 -8
~ини> 2 16 5 4 9 -3 10 -2 11 -2 13 -12 14 -4 15 -4 16 -2 17 4 18 11
~инку 3 2 9 3 11 -3 18 -2
~ино> 3 13 10 2 13 -2 17 -3 18 -8
~иною 7 10 9 -9
~ину> 3 7 5 20 12 -10 17 -6 18 -4
~иньк 14 2 15 5
~иняю 12 2 13 2 15 -2 18 7
~иняє 1 2 4 2 8 -7 14 11 15 2 16 -2 18 -2
~ині> 4 2 5 -4 7 -3 9 3 12 5
~ипал 4 11 7 -4 9 4 14 -4
~ипає 4 -5 6 9
~ипит 0 5 14 3
~ирає 16 3
~ири> 1 2 17 2
~иру> 0 13 1 -2 8 11 9 -2 10 -2 11 -7 14 -5 15 2 18 -3
~исит 7 -2 9 4
~испе 9 10 11 -2 12 6 18 -3
~истя 16 6
~ись> 5 3 6 17 14 -6 16 -2 18 -3
~ися> 5 12 7 -8 9 7 18 -4
~ита> 6 2
~итан 18 5
~ите> 5 -2 6 -2 8 -2 9 4 10 -2 11 -2 12 5 14 11 15 -2 16 3 18 -6
~ити> 10 2 12 2 14 -4 15 -2 16 -4 18 8
~итин 0 6 1 -2 3 2 4 5 14 -4 17 -2 18 -3
~итка 6 -5 14 14 18 -2
~итов 2 4
~иток 14 2
~ить> 2 12 7 -5 9 3 12 -2 13 -3 14 2 15 3 17 -3 18 -6
~итьс 5 -2 7 -7 9 6 12 6 13 8 16 -2 18 -3
~иті> 1 3
~ифон 9 4
~ихат 0 5 1 11 16 -5 18 -2
~ичит 3 5 5 6 12 -2 15 -2 18 -2
~капа 9 2 11 2
~кач> 10 11 18 -3
~кают 9 -2 14 -11 15 -2 17 27 18 -3
~кає> 5 5 7 -2 9 6 13 -2 18 -2
~каєт 8 9 11 3 13 3 14 -6
~квар 0 11 8 15 9 -3 10 -2 11 -5 14 -8 18 -3
~квит 18 4
~кии> 9 9
~кло> 6 8 8 -2 14 -2 16 5 18 -2
~ключ 7 -2 9 5 10 -2 11 -2 14 7 15 10 16 -2 17 -2 18 -3
~кна> 1 16 4 9 9 -2 14 -3 15 -2 16 -2 17 -2 18 -5
~кнен 12 9 18 -2
~кнут 8 4 9 -2 11 7 14 -2 18 3
~кови 7 7 9 4 18 -3
~коли 5 -2 7 -7 9 10 10 5 13 -3 14 -4 15 -3 16 -3 17 -2 18 12
~коло 0 8 4 -6
~ком> 3 -3 9 2 12 6 17 5 18 -3
~кона 4 17 6 -14 14 -3 16 7
~коні 1 2 6 -3 16 -2 18 12
~кори 1 2 7 3 9 -4 10 8 18 -2
~коте 11 20 14 -2 18 -6
~кою> 5 3 7 3
~кран 9 9 18 -2
~крив 5 2 7 4 12 -2 14 3 18 -2
~крил 18 5
~крин 14 2 15 5
~крип 14 11 17 -4
~крит 2 14 7 3 9 -3 15 -11
~крич 3 4 5 5 9 -2 12 -2 15 -2 17 10 18 -4
~кров 4 5
~ктри 10 8 18 -5
~ктро 2 2 10 3 18 -3
~кухн 6 -2 9 2 14 3
~кую> 14 -4 15 -2 18 20
~кімн 7 9 8 -4 9 -2 14 4 18 -2
~лама 5 -2 8 6 12 2 13 3 14 4 16 -2 18 -5
~ламп 10 23 12 -3 14 -2 18 -4
~лан> 1 -18 14 10 18 17
~ланг 7 4 9 -4
~ласк 18 8
~лась 6 2 9 8 10 2 13 4 15 -2 16 -2 18 -5
~лася 1 3 6 2 13 -3
~ледь 6 13 11 3 14 -3 18 -4
~лежи 2 13 10 -3 16 -2 18 -2
~лект 2 2 10 10 18 -7
~ленн 7 -2 9 -2 10 3 11 14 16 -2 18 -4
~лено 9 -2 14 -3 15 -2 18 16
~лива 2 2 7 3 9 -6 13 6
~лика 9 2
~лила 6 4
~лист 6 14 14 -4 16 3 18 -5
~лися 5 11 18 -4
~лита 6 2
~лити 6 16 13 3 14 -9 16 -2 18 -2
~литк 6 -5 14 15 18 -2
~лито 9 -2 10 -2 16 22 18 -8
~лить 1 2
~литі 1 3
~лка> 6 -2 12 2 13 4
~лки> 13 2 14 -2 16 11 18 -4
~лкон 4 11 6 -7 9 -2 16 4 18 5
~ллєт 7 -6 9 6
~лові 3 2 4 2 6 8 18 -6
~лога 9 -2 14 4
~логу 7 2
~лодн 9 10 18 -2
~лозі 9 2
~лок> 4 19 7 -3 9 2 14 -2 18 -5
~лонк 0 8 4 -6
~лопн 5 12 7 4 9 -4 14 -2 18 -4
~льни 10 3 13 6
~льно 1 2 2 17 4 2 9 2 12 2 13 -11 18 -2
~льні 13 8 18 -2
~люва 5 -3 12 5 14 -7 15 -2 16 21 18 -4
~люде 18 4
~люди 3 5 4 2 5 -2 6 7 10 -2 12 7 18 -9
~люч> 14 -2 15 16 18 -4
~лючи 9 7 11 -2 14 9 15 -2 16 -2
~лять 1 16 4 -2 14 3 16 -2 17 -3 18 -4
~лєть 7 -6 9 6
~ліза 6 12 9 -2 14 -4 15 -2 17 6 18 -5
~ліфт 5 18 9 -3 11 -2 12 19 13 -2 14 -4 15 -3 16 -4 17 -3 18 -10
~лічи 9 -2 10 4 18 3
~мабу 14 -2 16 9 18 -3
~мавс 9 4 12 3 14 -4 15 5 18 -2
~маид 14 -2 16 -3 18 8
~мала 10 4 13 5 14 -4
~мама 5 2
~маши 1 2 2 17 9 -5 10 -2 14 -2 15 -2 17 5 18 -4
~має> 2 -2 5 -2 6 -2 7 -2 8 3 9 8 10 10 11 8 12 -5 13 3 14 -4 15 -3 16 -4 17 -3
~маєт 6 10 18 -5
~мене 3 2 5 9 7 2 14 -2 18 -4
~мерд 12 -2 16 6
~мерз 6 -3 9 -2 11 15 13 4 18 -4
~мива 9 14 18 -4
~миик 7 7 9 -4 13 2
~мика 2 6 8 7 9 -2 10 11 14 -6 15 -2 17 -2 18 -4
~мить 1 2 11 8 16 -2 17 -4
~мкне 12 9 18 -2
~мкну 7 -4 8 3 9 3 11 6 14 -2 18 3
~мнат 7 9 8 -4 9 -2 14 4 18 -2
~мого 3 -3 12 5 17 7 18 -2
~може 5 2 6 14 12 3 14 -6 16 -3 18 -3
~можн 4 -2 9 8 14 -2 15 -2 18 6
~можу 5 4 7 3 9 -3 14 -2 15 -2 18 8
~можі 3 2 5 3 12 -2 17 -2 18 7
~мок> 5 2 8 6 14 -3 15 9 18 -3
~мом> 2 6
~монт 6 -2 7 -8 9 4 12 2 14 8 15 -2 17 9 18 -6
~моро 6 -3 13 5
~мофо 2 2 15 8 18 -2
~мпа> 10 15 12 -3 18 -2
~мпоч 10 12 18 -3
~між> 5 11 18 -3
~міни 10 5 12 2 16 -2 18 -3
~міно 9 3 18 7
~мітт 1 10 9 -2 10 -2 14 -2 15 -2 16 13 18 -5
~мішу 9 5
~над> 6 7 9 7 18 -3
~налі 7 2 15 -2 17 7
~нам> 0 15 7 -4 8 3 9 4 11 -8 14 -2 18 -2
~нами 6 2 17 3
~напа 16 3
~нас> 5 7 7 3 9 8 10 -2 11 -2 12 -2 18 -4
~наті 7 10 9 -2 14 -2 18 -2
~неді 7 -2 9 3 12 3
~нема 7 -2 9 10 10 6 11 10 12 -2 13 -2 14 -4 15 -3 16 -3 17 -2 18 -2
~немо 7 -8 9 6 11 14 18 -3
~нені 16 9 18 -3
~непр 0 6 4 -3 9 6 16 3 18 -2
~нет> 9 5 10 8 12 6 14 -2 16 -2 18 -4
~нии> 7 -2 9 2 10 -2 12 4 13 -2 14 5 15 11 17 -2 18 -10
~ник> 2 -2 4 2 9 -3 10 5 11 -2 13 5 14 -4 15 13 16 -2 18 -4
~ника 9 -2 11 -2 14 -2 16 13
~нити 10 4 12 2 14 -2 15 -2 16 -2 18 7
~нить 10 3 11 -2 15 11 18 -2
~них> 8 -2 16 2 18 4
~нка> 4 2 7 -2 9 2
~нку> 9 3 11 -3 14 -3 17 14 18 -4
~ння> 2 4 7 -6 9 6 11 9 14 -2 15 -2 17 -2 18 -2
~нні> 7 -9 9 11
~нніи 10 2 14 5 18 -3
~нови 1 -3 4 -2 7 -4 9 3 11 -2 14 -3 15 -2 18 20
~ново 9 3 18 7
~ного 14 11 18 -4
~нок> 9 4 15 6
~ночі 1 -2 9 -2 10 2 14 -5 15 -2 17 22 18 -3
~ною> 3 2 5 9 7 8 9 -8 14 -2 17 -2 18 -4
~ноі> 1 2 2 20 13 -13
~нсул 18 11
~нту> 7 -8 9 8 16 3
~нула 9 21 10 -2 15 -2 18 -6
~нули 5 12 7 -4 9 4 14 -2 18 -5
~нуло 7 -4 9 5 12 2
~нуть 9 -2 11 8 14 -2 18 4
~нчик 14 -2 16 -3 18 8
~ньки 9 6 14 -3 15 5 18 -2
~няют 12 2 13 2 15 -2 18 7
~няєт 4 2 8 -8 14 12
~ніи> 7 11 11 -2 14 2 15 -2 16 -2 18 -5
~ніта 7 3 9 9 18 -3
~ніть 5 8 9 -3 10 -2 11 -2 12 -5 14 -6 15 22 16 -2 17 -2
~ніхт 11 -2 14 -2 16 3 18 10
~нічи 1 12 8 4 16 -6 18 -2
~обак 5 3 9 -2 10 -2 11 -2 12 -2 14 -2 15 -2 17 14 18 2
~обил 3 12 17 -4 18 3
~обле 9 -3 10 -2 11 -2 14 9 15 -2 16 -2 17 -2 18 13
~обри 2 2
~ова> 14 4
~овер 1 9 5 4 6 5 7 -2 11 -2 12 8 14 -2 15 2 16 -6 17 -2 18 -8
~овин 7 6 9 2 10 -2 11 -2 14 -3 15 -2 16 -2 17 -2 18 14
~овит 4 -2 18 3
~овка 13 5
~овне 16 10 18 -3
~ово> 9 3 18 7
~овод 1 9 10 -2 14 -2 16 6 18 -3
~овор 9 6 12 6 18 -3
~овто 0 6
~ову> 2 3 6 13 7 -2 9 3 10 -2 11 -2 14 -4 18 -5
~ові> 6 9 14 -2 15 -2 18 5
~овід 9 3 16 -3 18 5
~овіи 13 2
~овік 3 2 4 2 18 -2
~ога> 4 3 9 -2 14 4 18 -3
~оган 0 14 7 -3 9 6 11 -8 13 6 14 -2 15 -2 18 -4
~ого> 3 -2 5 -4 7 -3 10 -2 11 -2 12 6 14 6 15 -2 16 -3 17 3 18 7
~огро 3 3
~огу> 7 2
~ода> 7 14 9 7 10 -2 14 -2 18 -9
~одам 7 4 9 -3 12 4 16 -2
~одах 6 -2 9 -2 14 2 15 -2 16 17 17 -2 18 -3
~оди> 2 -2 9 13 10 -2 11 8 14 -2 15 -2 18 -2
~одил 13 9
~один 5 26 12 -10 18 -4
~одит 2 15 7 -8 9 8 10 2 12 2 13 -10 14 -3 15 -2 16 6 18 -4
~одом 6 3
~оду> 7 -5 9 13 11 -4 13 2 14 -4 18 6
~одъе 9 -3 10 2 11 -2 14 9 15 -2 16 10 18 -6
~одят 5 -2 6 7 9 2 12 9 14 6 15 -2 16 -4 18 -8
~оді> 1 11 9 -2 16 -4
~оже> 5 2 6 14 12 3 14 -6 16 -3 18 -3
~ожеж 1 -6 18 16
~ожна 4 -2 8 2 18 9
~ожу> 5 3 7 3 9 -3 14 -2 15 -2 18 8
~ожіт 3 2 5 3 12 -2 17 -2 18 7
~озет 2 3 10 6
~озі> 10 -2 14 26 15 -3 16 -3 18 -7
~оиле 11 3
~оказ 11 4
~оли> 5 -2 7 -7 9 10 10 5 13 -3 14 -4 15 -3 16 -3 17 -2 18 12
~олов 3 2 4 2 6 12 11 -2 14 -3 18 -5
~олод 9 8 13 6 14 -2 18 -3
~олон 0 8 4 -6
~омог 4 2 5 -2 9 10 12 4 18 -5
~омож 3 2 5 3 12 -2 17 -2 18 7
~омоф 2 2 15 8 18 -2
~ому> 5 -4 6 13 9 2 10 2 11 -2 12 5 14 -3 18 -7
~она> 3 4 4 20 6 -13 14 -2 16 5 17 -4 18 -5
~онит 15 12 18 -3
~онка 7 -2 9 2
~онта 7 6 9 -2 14 11 18 -4
~онту 7 -8 9 7 12 3 16 3
~ону> 16 4
~оні> 1 2 6 -4 9 -2 18 11
~опал 9 -2 11 14 14 -2 16 8 17 -2 18 -6
~опле 7 -2 14 2 18 2
~опну 5 12 7 4 9 -4 14 -2 18 -4
~опом 3 2 4 2 5 2 9 3 12 -2 17 -2 18 4
~ора> 11 2 17 2
~ори> 5 2 9 -2 10 -2 14 -3 15 -2 18 16
~орид 1 2 7 3 9 -4 10 8 18 -2
~орит 10 4 12 5 13 6 16 -2 18 -3
~орка 1 -7 9 -2 13 8 14 -2 16 11 18 -2
~орі> 1 -2 2 -2 3 3 6 -2 7 7 9 -6 10 8 11 -3 12 -2 13 -2 14 14 15 8 17 -3 18 -14
~оріл 1 6 10 9 13 -3 16 -2 18 -3
~осим 11 -3 12 3 14 7 16 -3 18 3
~осип 9 -2 10 -3 11 -2 14 -4 15 13 16 24 17 -2 18 -12
~оста 7 -4 9 11 16 -2
~осто 9 -2 10 -2 11 -2 14 8 15 -2 16 -2 18 9
~ості 10 3 12 2 13 -2
~ось> 1 10 3 -5 6 4 9 -2 10 -3 11 -2 14 -4 15 -2 16 7 17 -3 18 2
~отел 11 20 14 -2 18 -6
~отрі 4 3 14 -2 18 9
~отуа 6 3
~отік 7 7 9 4 14 -3 18 -2
~офар 8 -2 14 20 15 -2 18 -5
~офон 2 2 15 8 18 -2
~охи> 14 3 15 6 18 -2
~оча> 18 8
~очка 10 7 18 -2
~очі> 1 -2 9 -2 10 2 14 -5 15 -2 17 22 18 -3
~ошто 14 2 15 5
~ошу> 9 3 10 3 16 2
~ояк> 11 4
~оять 10 2
~оіть 5 9 7 -8 9 10 18 -5
~пав> 4 19 6 -15
~пада 6 2 7 -2 10 9 12 4 14 -2 18 -4
~пала 2 2 4 9 6 -2 14 2 18 -2
~пале 9 -3 10 -2 11 13 14 6 18 -6
~пали 7 -4 9 5
~палю 2 -2 11 8 13 2
~парк 7 15 9 -5 10 -2 11 -2 15 -3 16 -2 18 7
~пах> 9 4 14 -3 16 13 18 -3
~пахн 1 2
~пає> 2 2 9 2
~пере 2 6 4 -2 7 4 9 -6 10 2 11 -2 14 -3 15 -2 16 4 18 7
~петч 9 10 11 -2 12 6 18 -3
~пиня 4 3 12 2
~пить 0 5 14 3
~пла> 11 3
~плав 7 5
~план 1 -18 14 10 18 17
~плен 7 -2 14 2 18 2
~плит 1 2 2 -2 6 -3 10 -2 13 4 14 9 18 -2
~плят 14 7 17 -4
~пнул 5 13 14 -3 18 -4
~поби 3 -5 17 -10 18 20
~пове 1 9 5 4 6 5 7 -2 11 -2 12 8 14 -2 15 2 16 -6 17 -2 18 -8
~повн 7 3 9 -3 16 9 18 -2
~пові 9 4 16 -2 18 4
~пога 0 14 7 -3 9 6 11 -8 13 6 14 -2 15 -2 18 -4
~погр 3 16 17 -4 18 -7
~подъ 9 -3 10 2 11 -2 14 9 15 -2 16 10 18 -6
~поже 1 -6 18 16
~пока 11 4 18 5
~помо 4 2 5 2 9 8 12 -2 14 -2 17 -2 18 2
~пост 7 -4 9 10 10 2 13 -2 16 -2
~потр 4 3 14 -2 18 9
~пофа 8 -2 14 20 15 -2 18 -5
~почк 10 12 18 -3
~пошт 14 2 15 5
~прал 2 18 9 -5 14 -2 18 -3
~прац 0 2 11 2 12 4 13 2 18 -3
~приб 6 -2 8 -2 16 14 18 -3
~про> 9 7
~проб 9 3 10 13 14 -2 16 -2 18 -4
~пров 1 9 2 -2 6 2 10 -2 14 -2 15 -2 16 5 18 -3
~прос 11 -3 12 3 14 4 15 11 16 -3 18 -2
~прот 7 7 9 4 14 -3 18 -2
~прош 9 3 10 3 16 2
~проі 12 8
~пуст 5 9 9 -2 14 -4 15 -2 16 -2 18 9
~пів> 5 6 18 -2
~під> 6 6 7 18 9 -11 14 -2 18 -4
~підв 2 -2 5 -2 14 7 15 -3 16 3 17 -2 18 8
~підл 7 2 14 4
~підт 9 3
~піді 6 -2 7 -2 8 6 10 -2 14 7 15 -2 16 2 18 -5
~післ 7 -8 9 6 14 -2 16 2 18 11
~раді 11 3
~рако 7 7 9 4 18 -3
~ралк 13 2
~раль 2 18 9 -5 18 -3
~ран> 7 4 9 5 18 -2
~рана 7 -5 9 6
~ранк 3 -3 14 -2 17 17 18 -3
~ранн 18 5
~рати 5 3 6 -2 7 13 14 -4 16 2 18 -4
~рацю 0 2 11 2 12 4 13 2 18 -3
~рашн 10 4
~рбув 14 9
~рвав 6 3
~рвал 7 10 9 -7
~рдит 12 -2 16 6
~реба 8 -2 10 4 14 12 18 -5
~рево 6 2 14 5 18 -2
~реві 18 2
~рего 10 8 18 -2
~реди 5 -5 12 5
~рез> 9 4
~реи> 14 3 16 2
~рекр 7 5 9 -5
~ремо 6 -2 7 -8 9 4 12 2 14 8 15 -2 17 9 18 -6
~репо 9 -2 16 9 18 -3
~реть 10 2
~реті 9 4
~рея> 11 8 17 -4
~реі> 11 4
~ржав 7 -8 9 10
~риби 16 3
~рива 5 2 7 4 12 -2 14 3 18 -2
~ридо 1 2 7 3 9 -4 10 8 18 -2
~рии> 2 2
~рила 14 13 18 -4
~рили 18 5
~рима 6 6 8 5 10 -2 14 -7 15 -2 16 -3 17 11
~ринь 14 2 15 5
~рити 7 3 9 -3
~рить 2 11 13 6 15 -10
~ричи 3 5 5 6 12 -2 15 -2 18 -2
~рка> 1 -6 8 -7 9 -2 10 -2 13 14 14 6 15 -2 16 9
~рмін 9 3 18 7
~роби 18 11
~рово 1 9 10 -2 14 -2 15 -2 16 6 18 -3
~рові 14 -2 18 10
~рожу 3 3
~розе 2 3 10 6
~ром> 6 3 10 4
~роси 11 -3 12 3 14 7 16 -3 18 3
~рост 14 -3 15 17 18 -7
~роти 2 2
~роту 6 3
~роті 7 7 9 4 14 -3 18 -2
~рохи 14 3 15 6 18 -2
~рошу 9 3 10 3 16 2
~рсі> 1 11 6 8 10 2 14 -3 16 -6 18 -5
~ртир 0 11 8 15 9 -3 10 -2 11 -5 14 -8 18 -3
~руба 9 3
~руби 0 3 7 6 9 8 14 -2 18 -5
~румо 2 6
~рху> 5 -2 9 -2 10 -2 11 -2 12 3 15 -2 16 -2 17 23 18 -9
~ряг> 5 2
~рять 17 10 18 -3
~рях> 14 -6 15 24 17 -2 18 -6
~ряче 9 11 16 -2 18 -2
~рячо 11 12 18 -4
~рібн 4 3 14 -2 18 10
~ріла 1 3 10 10 13 -3 18 -3
~рісн 9 21 10 -2 15 -2 16 -2 18 -7
~ріщи 2 -11 6 4 14 3 15 11
~ріє> 1 10 6 -2 9 -2 10 -2 11 -2 13 2 14 20 15 -2 16 -8 17 -2 18 -6
~само 3 -3 16 -2 17 7 18 4
~світ 1 -2 9 -2 10 16 11 -2 12 3 14 -2 15 -2 16 -2 18 -4
~сере 5 -5 12 5
~силь 4 2
~симо 5 4 9 2 11 -3 12 4 14 -2 16 -2 18 4
~сипа 4 -4 6 8 7 -4 9 5
~сить 7 -2 9 4
~сифо 9 4
~ска> 11 -2 14 10 15 -2 18 4
~скло 6 8 8 -2 14 -2 16 5 18 -2
~скри 2 12 14 10 15 -7 17 -4 18 -2
~сля> 7 -8 9 6 14 -2 16 2 18 11
~смер 12 -2 16 6
~сміт 1 10 9 6 10 -2 11 -2 14 -3 15 -2 16 11 18 -7
~снул 9 21 10 -2 15 -2 16 -2 18 -7
~соба 5 3 9 -2 10 -2 11 -2 12 -2 14 -2 15 -2 17 14 18 2
~спал 2 2
~спет 9 10 11 -2 12 6 18 -3
~спра 7 13 14 -3 18 -2
~став 9 2
~стан 4 -2 15 4 18 3
~стел 6 2 7 9 9 -3 10 -2 11 -2 14 14 15 -2 17 -2 18 -7
~сти> 18 7
~стиг 7 30 9 -2 10 -2 14 -6 15 -2 16 -2 18 -6
~стоя 11 3 14 10 18 -4
~стоі 5 7 7 -8 9 9 12 -2 14 -2 16 -2 18 8
~стра 10 4
~стро 9 3 10 -2 11 -2 14 -4 15 15 16 -3 18 2
~стру 2 5 7 2
~стря 5 6
~стіи 10 3 12 2 13 -2
~стін 6 10 9 -3 10 -3 11 -2 13 -2 14 9 15 -3 16 11 18 -9
~судо 13 2
~суль 18 11
~сусі 1 13 3 2 5 -2 9 -2 14 -3 15 -2 17 3
~сход 6 -2 7 -6 9 6 12 2 15 -2 16 13 17 -2 18 -3
~сьом 9 5 11 -2 12 5
~сід> 3 -8 17 -3 18 15
~сіди 16 2 17 11 18 -3
~сідк 1 2 3 13 4 2 17 -3 18 -8
~сіді 1 17 4 -2 14 -4 18 -4
~тави 9 2
~тан> 7 7
~тано 4 -2 15 4 18 3
~танц 18 4
~таре 1 -3 11 10 15 4 17 -3
~тел> 11 20 14 -2 18 -6
~теля 2 -3 6 5 9 -2 14 20 15 -2 16 -2 18 -6
~телі 2 2 7 12 14 -2 16 3 18 -3
~тепл 11 3
~терм 9 3 11 3 18 6
~тече 7 4 9 5 13 3 18 -2
~тига 7 30 9 -2 10 -2 14 -6 15 -2 16 -2 18 -6
~тижд 9 3 11 11 14 -2 18 -4
~тии> 5 -2 12 7
~тина 0 6 4 5 14 -4 18 -2
~тири 1 2 17 2
~тиру 0 13 1 -2 8 11 9 -2 10 -2 11 -7 14 -5 15 2 18 -3
~тися 5 2 7 -8 9 8
~тить 5 -2 12 7 13 9 14 -2 18 -3
~тка> 6 -5 9 -2 10 5 14 12 18 -3
~тки> 16 4
~тку> 9 -2 14 11 18 -4
~тла> 0 16 9 -2 10 7 11 -9 14 -2 18 -3
~тло> 5 3 10 6 12 -3
~тому 6 10 12 4 14 -2 18 -3
~тону 16 4
~топл 14 2 18 2
~тось 3 -6 5 2 12 3 16 -4 17 -3 18 15
~тояк 7 2 11 3
~тоі> 0 5 9 -2 11 -2 14 -3 15 -2 16 -2 18 13
~тоіт 5 9 7 -8 9 10 18 -5
~трав 1 -2 9 3 14 -2 16 10 18 -4
~траш 10 4
~треб 8 -2 10 4 14 12 18 -5
~трет 9 4 10 2 18 -2
~трим 6 7 8 6 16 -3
~трот 6 3
~трох 14 3 15 5 18 -2
~труб 0 3 7 3 9 15 10 -2 14 -2 15 -2 18 -5
~трум 2 5 7 2
~тряг 5 6
~тріб 4 3 14 -2 18 9
~тріс 9 21 10 -2 15 -2 16 -2 18 -6
~тріщ 2 -11 6 4 14 3 15 11
~тся> 9 -3 14 9 15 -2 16 10 18 -5
~ття> 14 -2 16 17 18 -4
~ттєп 1 12 16 -3 18 -2
~туар 6 3
~тука 5 6 9 -2 12 -2 14 -2 17 9 18 -2
~тчер 9 10 11 -2 12 6 18 -3
~тчик 1 -4 10 2 15 4
~тьом 10 2
~ться 1 -2 2 6 4 3 5 -2 6 4 9 3 10 -2 15 3 16 -3 18 -7
~тягн 1 -2 5 10 12 -5 13 7 18 -4
~тєпр 1 12 16 -3 18 -2
~тіи> 9 4
~тіин 10 3 12 2 13 -2
~тіка 7 -2 9 7
~тіна 6 13 9 -2 10 -2 11 -2 14 15 15 -2 16 -5 17 -2 18 -6
~тіни 12 2 14 -7 15 -2 16 20 18 -4
~уба> 9 3
~уби> 0 3 1 13 4 -2 7 5 9 7 10 -2 14 -5 15 -2 16 -2 17 -2 18 -7
~уват 14 8
~увач 9 4
~уде> 10 7 12 2 13 3 14 -2 18 -3
~удин 3 2 9 3 11 -3 18 -2
~удом 13 2
~удь> 18 8
~уже> 5 17 9 5 12 -7 14 -4 15 -2 16 -2 17 3 18 -4
~ула> 9 21 10 -2 15 -2 18 -6
~ули> 7 -4 9 5
~уло> 12 3
~ульт 18 11
~умом 2 6
~уніт 7 3 9 9 18 -3
~упин 4 3
~уся> 12 4 16 -2
~усід 1 13 3 2 5 -2 9 -2 14 -3 15 -2 17 3
~ути> 1 2 8 4
~уть> 0 10 7 -4 9 22 10 -3 11 -5 12 -2 13 -2 14 -4 15 -3 16 4 17 -2 18 -5
~ухні 6 -2 9 2 14 3
~фарб 8 -2 14 21 15 -2 18 -5
~фон> 2 2 9 3 15 7 18 -2
~фта> 5 31 9 -2 10 6 12 -14 14 -3 15 -2 16 -3 17 -2 18 -5
~фті> 5 7 10 -3 12 8 18 -6
~хати 0 5 1 11 16 -5 18 -2
~хили 6 2 14 4
~хлоп 4 18 5 11 6 -15 14 -3 18 -5
~хне> 1 2
~хні> 6 -2 9 2 14 3
~ховк 13 5
~хода 6 -2 7 2 9 -3 12 2 14 2 15 -2 16 15 17 -2 18 -3
~ходи 7 -9 9 10 10 4 12 5 16 -2 18 -2
~ходо 6 3
~ходу 10 2 14 -4 18 11
~ходя 6 8 9 -2 12 5 14 7 15 -2 16 -2 18 -7
~холо 9 8 13 6 14 -2 18 -3
~хоча 18 8
~хто> 8 2 11 -2 14 -2 16 3 18 9
~хтос 3 -6 5 2 12 3 16 -4 17 -3 18 15
~хідн 9 -2 14 6 17 9 18 -3
~цегл 14 -2 16 4
~цює> 11 2 12 4 13 2 18 -3
~ція> 9 -2 14 -2 15 -3 17 6 18 8
~ціі> 1 -17 18 23
~чер> 9 3 11 -2 12 6 18 -2
~чере 9 4
~чик> 1 -4 4 17 6 -12 15 3
~чили 9 9 14 -2 18 4
~чиль 9 -2 10 4 18 3
~чим> 1 12 8 4 16 -6 18 -2
~чиня 8 -6 14 9 16 -2 18 5
~чить 3 4 5 5 7 -7 9 5 12 -2 14 9 15 -2 18 -5
~чка> 10 6 13 5 18 -2
~чого 9 -2 14 -3 15 -2 18 17
~чок> 7 -2 9 3 14 -3 15 -2 16 -2 18 13
~чоло 3 2 4 2 18 -2
~чора 17 2
~чути 1 3
~швид 4 3 14 -2 18 9
~шина 9 -5 13 14 18 -2
~шини 2 20 13 -13 15 -2 17 6 18 -3
~шипи 0 5
~шла> 7 2
~шлан 7 4 9 -4
~шмат 16 3
~шно> 10 4
~шов> 1 5 13 -4 18 10
~шост 5 4 14 -3 15 -2 16 -2 18 13
~штов 14 2 15 5
~шува 9 5
~щито 2 5
~щить 1 -4 2 -11 6 3 15 16
~щось 1 13 9 -2 10 -2 14 -3 15 -2 16 12 18 -9
~ъезд 9 -3 10 2 11 -2 14 9 15 -2 16 10 18 -6
~ька> 14 4
~ьки> 6 3 8 2 14 -4 15 5
~ьник 10 3 13 7 14 -2
~ьно> 4 2 9 2
~ьноі 1 2 2 21 13 -13 18 -2
~ьні> 13 8 18 -2
~ьому 9 5 10 2 11 -2 18 -2
~ься> 1 -2 2 6 4 3 5 -2 6 4 9 3 10 -2 15 3 16 -3 18 -7
~ювал 6 -2 14 -6 15 -2 16 23 18 -4
~юдеи 18 4
~юди> 5 -2 6 8 10 -2 12 8 18 -5
~юдин 3 6 4 3 18 -5
~ють> 5 -3 6 -2 7 2 9 -4 10 -3 11 -2 12 -2 13 -2 14 -3 15 -4 16 4 17 36 18 -13
~ютьс 10 -2 15 8 17 -2 18 3
~ючил 9 9 14 -2 18 4
~ючит 14 12 18 -4
~юєть 9 -2 11 8
~якую 14 -4 15 -2 18 20
~ять> 1 10 4 -2 5 -2 6 5 9 3 10 -2 11 -2 12 3 14 5 15 -3 16 4 17 -3 18 -10
~ятьс 9 3 16 -2 17 10 18 -3
~яють 12 2 13 2 15 -2 18 7
~яєть 4 2 8 -8 14 12
~ємо> 7 30 9 -2 10 -2 14 -6 15 -2 16 -2 18 -6
~єпро 1 12 16 -3 18 -2
~єтьс 0 2 2 10 4 6 6 6 10 -2 11 3 13 -6 16 -3 17 -2 18 -8
~ібна 4 3 14 -2 18 10
~ідає 9 4 15 7 16 -2 18 -2
~ідва 2 -2 5 -2 14 7 15 -3 16 3 17 -2 18 8
~іде> 5 2 12 4
~іди> 16 2 17 11 18 -3
~ідка 4 2 18 2
~ідкл 14 5 18 5
~ідкр 5 3 15 2
~ідло 7 2 14 4
~ідни 16 2
~ідні 9 -2 14 8 15 -2 16 -2 17 10 18 -4
~ідпа 6 -3 13 2 14 7
~ідпо 9 4 16 -2 18 4
~ідра 7 19 14 -3 18 -5
~ідті 9 3
~ідчи 1 2 14 2 16 -2 18 6
~ідів 1 17 4 -2 14 -4 18 -4
~ідіз 6 -2 7 -2 8 6 10 -2 14 7 15 -2 16 2 18 -5
~ізац 7 2 15 -2 17 7
~ізд> 8 3
~ізду 10 -2 14 13 16 -2 18 -3
~ізді 1 2 7 -2 8 5 9 2 16 4 18 -3
~ізоч 14 -3 18 13
~іино 10 3 12 2 13 -2
~ікає 7 -2 9 7
~ікна 1 16 4 8 9 -2 14 -4 15 -2 16 -2 18 -5
~іла> 0 5 1 -3 4 -3 10 9 14 -2 15 3 18 -2
~ілас 1 3 13 -3 14 6 18 -2
~ілка 12 3
~ільн 9 3
~іля> 0 3 5 -2 6 -2 8 -2 9 -2 10 5 11 -2 12 -5 14 4 17 -2 18 9
~імна 7 9 8 -4 9 -2 14 4 18 -2
~інах 7 2
~іни> 14 -7 15 -2 16 19 18 -4
~інка 4 2
~інов 9 3 18 7
~іні> 5 20 12 -7 14 3 16 -3 18 -3
~ірва 6 3 7 6 8 2 9 -5 14 -2
~іржа 7 -8 9 10
~іскр 2 14 13 2 15 -12
~ісля 7 -8 9 6 14 -2 16 2 18 11
~існу 9 21 10 -2 15 -2 16 -2 18 -7
~ітаз 7 3 9 9 18 -3
~іти> 9 3 11 -2 14 -4 16 -2 18 13
~ітло 5 3 10 6 12 -3
~іття 14 -2 16 18 18 -4
~іттє 1 12 16 -3 18 -2
~іть> 1 -2 5 18 6 -2 7 -7 8 -2 9 4 10 -3 11 -3 12 -6 13 -2 14 -8 15 15 16 9 17 -3 18 -6
~іфт> 5 -5 9 -3 10 -3 11 -2 12 38 14 -3 15 -2 16 -3 17 -2 18 -7
~іфта 5 31 9 -2 10 6 12 -14 14 -3 15 -2 16 -3 17 -2 18 -5
~іфті 5 7 10 -3 12 8 18 -6
~іхто 11 -2 14 -2 16 3 18 10
~ічил 9 -2 10 4 18 3
~ічим 1 12 8 4 16 -6 18 -2
~ішув 9 5
~іщит 2 -12 6 4 15 12
`;
