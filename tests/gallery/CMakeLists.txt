# The "gallery" target renders screenshots into build/release/gallery for visual inspection. To run it:
#   cmake --build --preset release --target gallery
if(QS_BUILD_APP)
  add_executable(draw_gallery EXCLUDE_FROM_ALL gallery.cpp)
  target_link_libraries(draw_gallery PRIVATE app_gui_window Qt6::Test Qt6::Widgets)
  target_compile_definitions(draw_gallery PRIVATE QS_SOURCE_DIR="${CMAKE_SOURCE_DIR}")
  set_target_properties(draw_gallery PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
  add_custom_target(gallery COMMAND draw_gallery ${CMAKE_BINARY_DIR}/gallery DEPENDS draw_gallery USES_TERMINAL)
endif()
