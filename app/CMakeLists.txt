# The desktop program. Each directory of app/ is a static library; shell/main.cpp is the program itself.
find_package(Qt6 6.4 REQUIRED COMPONENTS Widgets Network Charts LinguistTools)
qt_standard_project_setup()

# qs_app_room(NAME [ROOMS APP...] [ENGINE DIRECTORY...] [QT COMPONENT...]) adds the library qs_app_NAME from the files
# of app/NAME. The library links those of the directories app/APP and engine/DIRECTORY, and the components of Qt.
function(qs_app_room name)
  cmake_parse_arguments(arg "" "" "ROOMS;ENGINE;QT" ${ARGN})
  file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/${name}/*.cpp ${CMAKE_CURRENT_SOURCE_DIR}/${name}/*.h)
  list(FILTER sources EXCLUDE REGEX "/main\\.cpp$")
  add_library(qs_app_${name} STATIC ${sources})
  target_link_libraries(qs_app_${name} PUBLIC qs_options)
  target_compile_definitions(qs_app_${name} PUBLIC QT_NO_CAST_FROM_ASCII QT_NO_FOREACH)
  foreach(room ${arg_ROOMS})
    target_link_libraries(qs_app_${name} PUBLIC qs_app_${room})
  endforeach()
  foreach(room ${arg_ENGINE})
    target_link_libraries(qs_app_${name} PUBLIC qs_${room})
  endforeach()
  foreach(component ${arg_QT})
    target_link_libraries(qs_app_${name} PUBLIC Qt6::${component})
  endforeach()
endfunction()

qs_app_room(facts ENGINE base files trace QT Gui)
qs_app_room(widgets ROOMS facts QT Widgets)
qs_app_room(frame ROOMS widgets)
qs_app_room(models ROOMS facts widgets ENGINE base trace tree codec command check paxos recipe QT Widgets)
qs_app_room(ensemble ROOMS facts ENGINE base files trace tree command codec client recipe sim check scenario config control QT Core Network)
qs_app_room(topology ROOMS models facts widgets ENGINE base trace tree command)
qs_app_room(loggrid ROOMS models facts widgets ENGINE base trace tree command)
qs_app_room(timeline ROOMS models facts widgets ENGINE base trace tree command)
qs_app_room(znodes ROOMS models facts widgets ENGINE base files trace tree command)
qs_app_room(clients ROOMS models facts widgets ENGINE base trace tree command)
qs_app_room(charts ROOMS models facts widgets ENGINE base trace tree command QT Charts)
qs_app_room(controls ROOMS models facts widgets ENGINE base trace tree command explorer)
qs_app_room(recipes ROOMS frame models facts widgets ENGINE base trace tree command)
qs_app_room(compare ROOMS frame topology controls charts models facts widgets ENGINE base files trace command scenario compare)
qs_app_room(debug ROOMS frame topology controls clients models facts widgets ENGINE base trace tree command)
qs_app_room(attach ROOMS ensemble znodes charts models widgets ENGINE base files tree command client)
qs_app_room(setup ROOMS models widgets ensemble ENGINE base sim scenario)
qs_app_room(start ROOMS widgets)
qs_app_room(headless ROOMS ensemble models facts ENGINE base trace command client scenario check)
qs_app_room(explore ROOMS frame topology controls models facts widgets ENGINE base trace tree command)
qs_app_room(learn ROOMS frame topology controls models facts widgets ENGINE base trace command)
qs_app_room(shell ROOMS frame explore learn recipes compare debug topology loggrid timeline znodes clients charts controls models facts widgets ensemble setup start attach headless
            ENGINE base trace command sim client cli)

qt_add_executable(quorumscope shell/main.cpp)
target_link_libraries(quorumscope PRIVATE qs_app_shell)
qt_add_resources(quorumscope resources PREFIX / BASE ${CMAKE_SOURCE_DIR}/resources
                 FILES ${CMAKE_SOURCE_DIR}/resources/quorumscope.svg)

file(GLOB guide CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/guide/*/*.md)
qt_add_resources(qs_app_shell guide PREFIX / BASE ${CMAKE_SOURCE_DIR}/resources FILES ${guide})

file(GLOB code CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/code/*)
qt_add_resources(qs_app_recipes code PREFIX / BASE ${CMAKE_SOURCE_DIR}/resources FILES ${code})

file(GLOB comparisons CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/comparisons/*)
qt_add_resources(qs_app_compare comparisons PREFIX / BASE ${CMAKE_SOURCE_DIR}/resources FILES ${comparisons})

# Translations: tests/tidy/translations.py --update brings the .ts files up to date with the sources.
file(GLOB translations CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/translations/*.ts)
qt_add_lrelease(qs_app_shell TS_FILES ${translations} QM_FILES_OUTPUT_VARIABLE compiled)
qt_add_resources(qs_app_shell translations PREFIX /translations BASE ${CMAKE_CURRENT_BINARY_DIR} FILES ${compiled})
