// A lesson as plain values, for the scenario that holds it, the run that plays it and the window that shows it. It has
// pages: a question, a task for the pupil's own hands, and an explanation once the run has shown the answer.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/base/bilingual_text.h"

namespace qs {

/// An answer that a question offers.
struct Choice {
    BilingualText label;
    BilingualText feedback = {};  ///< reason for which it is wrong; empty: it is right
    bool isCorrect() const { return feedback.text.empty(); }
    bool operator==(const Choice&) const = default;
};

struct LessonPage {
    BilingualText question;
    std::vector<Choice> choices;  ///< one of them is right
    BilingualText task;           ///< empty: the page has none
    BilingualText explanation;
};

struct LessonPosition {
    enum class Stage : std::uint8_t {
        Playing,      ///< time goes on, up to the next place at which the lesson waits
        Question,     ///< waits for a guess
        Task,         ///< waits until the task is done
        Explanation,  ///< waits until the explanation is read
        Finished,     ///< all pages are done; the run goes on freely
        Failed,       ///< the run went another way than the lesson expects, so the lesson cannot go on
    };
    std::size_t page = 0;  ///< number of the page, from 1; 0: the run is no lesson, or asked nothing yet
    Stage stage = Stage::Playing;
    std::vector<std::string> task = {};  ///< Stage::Task: the commands that do the task, with nodes by their numbers
    bool operator==(const LessonPosition&) const = default;
};

}  // namespace qs
